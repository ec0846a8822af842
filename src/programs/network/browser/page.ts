/** What somebody asks of a machine's browser. */
export interface Visit {
  readonly machine: string;
  readonly url: string;
  /** Fields to post, URL-encoded. */
  readonly form?: string;
  /** The site's certificate is accepted from now on. */
  readonly trust?: boolean;
}

/** Why there is nothing to show. */
export type Trouble =
  | 'off'
  | 'address'
  | 'name'
  | 'refused'
  | 'timeout'
  | 'no-route'
  | 'prohibited'
  | 'network-unreachable'
  | 'not-tls'
  | 'self-signed'
  | 'empty'
  | 'redirects';

export interface Content {
  /** Media type without parameters. */
  readonly type: string;
  readonly body: string;
}

export interface Page extends Content {
  /** After all redirections. */
  readonly url: string;
  readonly status: number;
  readonly reason: string;
  /** The machine that answered; null: one outside the lab. */
  readonly server: string | null;
  /** Its style sheets and pictures, by the address as it is written in the page. */
  readonly parts: readonly (readonly [string, Content])[];
}

export type Outcome = Page | { readonly url: string; readonly trouble: Trouble };
