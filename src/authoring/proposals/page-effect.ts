import { readFileIfThere } from '../../machine/files';
import { quoteIfNeeded } from '../../shell/bash/quote';
import { captures, unique } from '../patterns';
import { type Context, clientOf, type Effects, shownBy } from './effect';

const APACHE_PAGE = '/var/www/html/index.html';
const NGINX_PAGE = '/usr/share/nginx/html/index.html';
const WORDS_MAX = 60;

/** The first words of a page, if the solution wrote them. */
export function typedWords(page: string, { world, typed }: Context): string | undefined {
  const [words = ''] = page.replace(/<[^>]*>/g, '\n').match(/\S.*\S/) ?? [];
  // A page may end in the name of the node that serves it.
  const shared = words
    .replace(new RegExp(`[\\s\\p{P}]*\\b(${Object.keys(world.machines).join('|')})\\b.*`, 'iu'), '')
    .slice(0, WORDS_MAX);
  return shared !== '' && typed.includes(shared) ? shared : undefined;
}

/** The words of the start page, if the solution wrote them and every node that has the page agrees. */
function wordsOfPage(context: Context): string | undefined {
  const { world, typed } = context;
  const path = typed.includes(NGINX_PAGE) ? NGINX_PAGE : APACHE_PAGE;
  const pages = Object.values(world.machines).flatMap((machine) => readFileIfThere(machine, path) ?? []);
  const words = typedWords(pages[0] ?? '', context);
  return words && pages.every((page) => page.includes(words)) ? words : undefined;
}

export const webPorts = (typed: string): string[] =>
  unique(['80', ...captures(typed, /(?:\b|\\[nt])listen\s+(?:[\d.*]+:)?(\d+)/gi)]);

/** A client fetches the page at an address, also on the ports that the solution gives its server. */
export function* pageEffect(address: string, context: Context): Effects {
  for (const port of webPorts(context.typed)) yield* pageAt(port === '80' ? address : `${address}:${port}`, context);
}

function* pageAt(address: string, context: Context): Effects {
  const words = wordsOfPage(context);
  const fetch = `curl -fsSm 3 http://${address}/`;
  const name = `page ${address}`;
  if (words)
    yield shownBy('purpose', name, clientOf(context), `${fetch} | grep -F ${quoteIfNeeded(words)}`, () => ({
      ko: `${address} 주소의 웹 페이지에 다음 내용이 있습니다: ${words}`,
      en: `The page at ${address} says “${words}”.`,
    }));
  // Without a start page, the server's answer is an error.
  for (const run of [fetch, fetch.replace('-f', '-')])
    yield shownBy('purpose', name, clientOf(context), run, () => ({
      ko: `${address} 주소의 웹 서버가 클라이언트에 응답합니다.`,
      en: `A web server answers clients at ${address}.`,
    }));
}
