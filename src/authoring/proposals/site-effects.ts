/** What a web server answers for the ports, names and paths that the solution configures. */
import { worldFacts } from '../../analysis/facts/world-facts';
import { runProbe } from '../../lab/grading/checks';
import { quoteIfNeeded } from '../../shell/bash/quote';
import { captures, isMentioned, unique } from '../patterns';
import { type Context, type Effect, explained, shownBy } from './effect';
import { servedAddress } from './machine-effects';
import { typedWords, webPorts } from './page-effect';

const SITE_NAME = /(?:ServerName|ServerAlias|server_name)\s+([a-z][\w.-]*)/g;
const PATH = /(?:[Ll]ocation(?: =)?|Alias|ProxyPass|Redirect(?: \w+)?)\s+"?(\/[\w./-]*)/g;
/** Each request costs every grading a command. */
const REQUESTS_MAX = 6;

interface Request {
  readonly url: string;
  readonly path: string;
  readonly curl: string;
}

function* requestsTo(address: string, port: string, typed: string): Iterable<Request> {
  const names = unique(captures(typed, SITE_NAME));
  const suffix = port === '80' ? '' : `:${port}`;

  for (const path of unique(['/', ...captures(typed, PATH)]))
    for (const name of names.length > 0 ? names : [address]) {
      const header = name === address ? '' : ` -H 'Host: ${name}'`;
      yield {
        url: `http://${name}${suffix}${path}`,
        path,
        curl: `curl -sm 3${header} http://${address}${suffix}${path}`,
      };
    }
}

/** The server asks itself, since an exercise may leave its firewall closed. */
async function answerTo({ url, path, curl }: Request, machine: string, context: Context): Promise<Effect[]> {
  const outputOf = async (run: string) => (await runProbe({ machine, run }, context.world))?.stdout ?? '';
  const name = `site ${url.slice('http://'.length)}`;
  const otherwise = {
    ko: `${machine}에서 “${curl}” 명령이 이 응답을 받지 못합니다.`,
    en: `On ${machine}, “${curl}” doesn't get this answer.`,
  };
  const answer = (run: string, text: Effect['text']) => [
    explained(shownBy('purpose', name, machine, run, text), otherwise),
  ];

  const words = typedWords(await outputOf(curl), context);
  if (words)
    return answer(`${curl} | grep -F -e ${quoteIfNeeded(words)}`, (all) => ({
      ko: `${all}에서 ${url} 페이지에 다음 내용이 있습니다: ${words}`,
      en: `On ${all}, the page ${url} says “${words}”.`,
    }));

  const askTarget = `${curl} -o /dev/null -w '%{http_code} %{redirect_url}'`;
  const reply = await outputOf(askTarget);
  const [status = '', target] = reply.split(' ');
  if (target)
    return answer(`${askTarget} | grep -Fx ${quoteIfNeeded(reply)}`, (all) => ({
      ko: `${all}에서 ${url} 요청은 ${target} 주소로 리디렉션됩니다(상태 코드 ${status}).`,
      en: `On ${all}, ${url} redirects to ${target} with the status ${status}.`,
    }));

  const askStatus = `${curl} -o /dev/null -w '%{http_code}'`;
  const isDenied = status === '403' && path !== '/' && /deny |all denied/.test(context.typed);
  // Any other status may only mean that there is no page yet.
  if (status === '401' || isDenied || context.typed.includes(`return ${status}`))
    return answer(`${askStatus} | grep ${status}`, (all) => ({
      ko: `${all}에서 ${url} 요청의 상태 코드는 ${status}입니다.`,
      en: `On ${all}, ${url} answers with the status ${status}.`,
    }));

  if (!/:\d+\/$/.test(url)) return [];
  return answer(curl, (all) => ({ ko: `${all}에서 ${url} 주소가 응답합니다.`, en: `On ${all}, ${url} answers.` }));
}

export async function siteEffects(context: Context): Promise<Effect[]> {
  const { world, typed } = context;
  // A balancer's answers differ from one request to the next.
  if (!/\/etc\/(httpd|apache2|nginx)\b/.test(typed) || /\b(upstream|haproxy|keepalived)\b/.test(typed)) return [];

  const effects: Effect[] = [];
  for (const [machine, facts] of Object.entries(worldFacts(world).machines)) {
    const address = facts.running && servedAddress(facts, typed);
    if (!address) continue;

    const ports = webPorts(typed).filter((port) => facts.listening.some((socket) => socket.endsWith(`:${port}`)));
    // Beside a port of the solution's, port 80 has only the package's sample site.
    const own = ports.length > 1 ? ports.filter((port) => isMentioned(typed, port)) : ports;
    const requests = own.flatMap((port) => [...requestsTo(address, port, typed)]);
    for (const request of requests.slice(0, REQUESTS_MAX)) effects.push(...(await answerTo(request, machine, context)));
  }
  return effects;
}
