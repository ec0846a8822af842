import type { HttpBindings } from '@hono/node-server';
import type { Context, MiddlewareHandler } from 'hono';
import { ClassError, LIMITS } from '../live/protocol';

/** Browsers name the origin of every request that another site makes with a credential. The scheme differs behind a proxy. */
export const sameOrigin: MiddlewareHandler = ({ req }, next) => {
  const [origin, site] = [req.header('origin'), req.header('sec-fetch-site') ?? 'same-origin'];
  const isOwn = origin === undefined || (URL.canParse(origin) && new URL(origin).host === new URL(req.url).host);
  if (!isOwn || !['same-origin', 'none'].includes(site)) throw new ClassError('origin');
  return next();
};

export const credentialOf = ({ req }: Context): string =>
  /^Bearer (\w+)$/.exec(req.header('authorization') ?? '')?.[1] ?? '';

/** An exam sends a request for each key, so a socket is read directly, without a web stream around it. */
function chunkReader({ env, req }: Context) {
  const direct = (env as Partial<HttpBindings> | undefined)?.incoming?.iterator();
  if (direct) return () => direct.next();

  const reader = req.raw.body?.getReader();
  return () => reader?.read();
}

/** Limits what each valid credential sends in a minute. An address would not do: behind a proxy, a class shares one. */
export class Allowances {
  readonly #used = new Map<string, { readonly until: number; requests: number; bytes: number }>();

  /** Counts a request. Throws ClassError. */
  admit(credential: string, perMinute: number = LIMITS.requestsPerMinute): void {
    if (++this.#usageOf(credential).requests > perMinute) throw new ClassError('rate');
  }

  /** Reads a request's body, counting as it arrives, so that parallel uploads can't fill the memory. Throws ClassError. */
  async body(context: Context, bytesMax: number): Promise<Buffer> {
    if (Number(context.req.header('content-length')) > bytesMax) throw new ClassError('too-large');
    const usage = this.#usageOf(credentialOf(context));
    const readChunk = chunkReader(context);
    const chunks: Uint8Array[] = [];
    for (let size = 0; ;) {
      const chunk = await readChunk()?.catch(() => Promise.reject(new ClassError('invalid')));
      if (!chunk || chunk.done) return Buffer.concat(chunks);
      size += chunk.value.length;
      usage.bytes += chunk.value.length;
      if (size > bytesMax) throw new ClassError('too-large');
      if (usage.bytes > LIMITS.bytesPerMinute) throw new ClassError('rate');
      chunks.push(chunk.value);
    }
  }

  #usageOf(credential: string) {
    const known = this.#used.get(credential);
    const usage = known && Date.now() < known.until ? known : { until: Date.now() + 60_000, requests: 0, bytes: 0 };
    this.#used.set(credential, usage);
    return usage;
  }
}
