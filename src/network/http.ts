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
  /** The server address and port on which the request arrived. */
  address: string;
  port: number;
  /** The client's IP address. */
  client: string;
  /** Set in FastCGI requests: the script's file, its URL path and the document root. */
  script?: { readonly file: string; readonly name: string; readonly root: string };
}

export interface HttpResponse {
  status: number;
  reason: string;
  headers: Readonly<Record<string, string>>;
  body: string;
}

/**
 * Handles an HTTP request on a machine, and may modify the world to write logs. Returning null closes the connection
 * without a response.
 */
export type HttpResponder = (world: World, machine: string, request: HttpRequest) => HttpResponse | null;

export interface Responder {
  readonly respond?: HttpResponder;
  /** The server speaks TLS, with a certificate that it signed itself. */
  readonly isTls?: boolean;
  /** It has no workers, so its clients wait while its process is suspended. */
  readonly isSingleProcess?: boolean;
}

/** HTTP servers, keyed by the name of the listening process, such as `httpd` or `nginx`. */
export type ResponderTable = Readonly<Record<string, Responder>>;

const responders = new Map<string, Responder>();

/** Registers HTTP servers. The registry is not part of the world: a family of programs fills it when it is loaded. */
export function registerResponders(table: ResponderTable): void {
  for (const [process, responder] of Object.entries(table)) responders.set(process, responder);
}

export function responderOf(process: string): Responder | undefined {
  return responders.get(process);
}
