/** The parts of a URL that an HTTP client needs. */
export interface Target {
  readonly scheme: string;
  readonly host: string;
  readonly port: number;
  /** The path, including the query string. */
  readonly path: string;
}

const usualPort = (scheme: string) => (scheme === 'https' ? 443 : 80);

/** Parses a URL, whose scheme defaults to HTTP. Returns null if it is malformed. */
export function parseUrl(text: string): Target | null {
  const match = /^(?:([a-zA-Z][\w+.-]*):\/\/)?(?:[^@/]*@)?(\[[^\]]+\]|[^:/?#\s]+)(?::(\d*))?([/?][^#]*)?(#.*)?$/.exec(
    text,
  );
  if (!match) return null;
  const [, written = 'http', host = '', port, path = '/'] = match;
  if (Number(port) > 65_535) return null;
  const scheme = written.toLowerCase();
  return {
    scheme,
    host: host.replace(/^\[|\]$/g, ''),
    port: port ? Number(port) : usualPort(scheme),
    path: path.startsWith('/') ? path : `/${path}`,
  };
}

export const isHttp = ({ scheme }: Target): boolean => scheme === 'http' || scheme === 'https';

export function hostHeader({ scheme, host, port }: Target): string {
  return (host.includes(':') ? `[${host}]` : host) + (port === usualPort(scheme) ? '' : `:${port}`);
}

export const urlOf = (target: Target): string => `${target.scheme}://${hostHeader(target)}${target.path}`;

/** Resolves a link or redirect against the URL of its page. */
export const absoluteUrl = (reference: string, base: string): string =>
  URL.canParse(reference, base) ? new URL(reference, base).href : reference;
