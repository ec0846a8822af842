import type { HttpResponse } from '../../../network/http';
import type { Target } from '../../../network/url';

interface Cookie {
  readonly host: string;
  readonly path: string;
  readonly secure: boolean;
  /** Unix seconds; 0: never. */
  readonly expires: number;
  readonly name: string;
  readonly value: string;
}

/** A client's cookies, read from and written as a Netscape cookie file. Times are unix milliseconds. */
export class CookieJar {
  #cookies: Cookie[];

  constructor(text: string) {
    this.#cookies = text.split('\n').flatMap((line) => {
      const [host = '', , path = '/', secure, expires, name, value = ''] = line.replace(/^#HttpOnly_/, '').split('\t');
      return name === undefined ? [] : { host, path, secure: secure === 'TRUE', expires: Number(expires), name, value };
    });
  }

  get text(): string {
    const lines = this.#cookies.map(
      ({ host, path, secure, expires, name, value }) =>
        `${[host, 'FALSE', path, secure ? 'TRUE' : 'FALSE', expires, name, value].join('\t')}\n`,
    );
    return `# Netscape HTTP Cookie File\n\n${lines.join('')}`;
  }

  /** What goes with a request; `more` are further `name=value`. */
  header(target: Target, now: number, more: readonly string[] = []): { Cookie?: string } {
    const pairs = this.#cookies
      .filter(({ host, path }) => host === target.host && target.path.startsWith(path))
      .filter((cookie) => isFresh(cookie, now) && (!cookie.secure || target.scheme === 'https'))
      .map(({ name, value }) => `${name}=${value}`)
      .concat(more);
    return pairs.length > 0 ? { Cookie: pairs.join('; ') } : {};
  }

  take({ host, path: asked }: Target, { headers }: HttpResponse, now: number): void {
    const [, name, value = '', rest = ''] = /^([^=;\s]+)=([^;\s]*)(.*)/.exec(headers['Set-Cookie'] ?? '') ?? [];
    if (name === undefined) return;
    const path = /;\s*path=([^;\s]+)/i.exec(rest)?.[1] ?? asked.replace(/[^/?]*(\?.*)?$/, '');
    const age = /;\s*max-age=(-?\d+)/i.exec(rest)?.[1];
    const expires = age === undefined ? 0 : Math.floor(now / 1000) + Number(age);
    this.#cookies = this.#cookies
      .filter((other) => other.host !== host || other.path !== path || other.name !== name)
      .concat({ host, path, secure: /;\s*secure/i.test(rest), expires, name, value })
      .filter((cookie) => isFresh(cookie, now));
  }
}

const isFresh = ({ expires }: Cookie, now: number) => expires === 0 || expires * 1000 > now;
