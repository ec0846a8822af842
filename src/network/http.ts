import type { World } from '../world/world';

/** An HTTP request as it arrives at a simulated server. */
export interface HttpRequest {
  method: string;
  /** Host header. */
  host: string;
  /** Path with query. */
  path: string;
  headers: Readonly<Record<string, string>>;
  body: string;
  tls: boolean;
  /** Address and port that it came to. */
  address: string;
  port: number;
  /** Address that it came from. */
  client: string;
  /** From a web server to a FastCGI server: the file to run, its path in the URL space, and the document root. */
  script?: { readonly file: string; readonly name: string; readonly root: string };
}

export interface HttpResponse {
  status: number;
  reason: string;
  headers: Readonly<Record<string, string>>;
  body: string;
}

/**
 * Answers requests to one kind of server on a machine, on a draft: servers write logs. Null: it closes the connection without
 * a word.
 */
export type HttpResponder = (world: World, machine: string, request: HttpRequest) => HttpResponse | null;

export interface Responder {
  readonly respond?: HttpResponder;
  /** The server speaks TLS, with a certificate that it signed itself. */
  readonly isTls?: boolean;
}

/** Who answers HTTP, by the name of the process that listens: `httpd`, `nginx`. */
export type ResponderTable = Readonly<Record<string, Responder>>;

const responders = new Map<string, Responder>();

/** Joins a family's servers. Code, not truth: called when the family is loaded, before a world needs it. */
export function registerResponders(table: ResponderTable): void {
  for (const [process, responder] of Object.entries(table)) responders.set(process, responder);
}

export function responderOf(process: string): Responder | undefined {
  return responders.get(process);
}
