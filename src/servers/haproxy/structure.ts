/** What `haproxy -c` of 2.6 refuses in a file whose keywords are all known. */
import { findBackend, type HaproxyConfig, type ProxySection } from './config';
import { kindOf, type Line, PROXY, type Section, sectionsOf } from './sections';

const ONE_ARGUMENT = ['mode', 'maxconn', 'retries', 'default_backend'];

/** `config` is what was read from `text`. */
export function structureProblems(path: string, text: string, config: HaproxyConfig): string[] {
  const lines = text.split('\n');
  const sections = sectionsOf(lines);
  const proxies = sections.filter(({ keyword }) => PROXY.test(keyword));
  const problems = [
    ...proxies.flatMap((proxy, at) => nameProblem(path, proxy, proxies.slice(0, at)) ?? []),
    ...sections.flatMap((section) => bodyProblems(path, section, lineProblem)),
  ];

  const unfinished = lines.at(-1);
  if (unfinished)
    problems.push(
      `parsing [${path}:${lines.length}]: Missing LF on last line, file might have been truncated at position ${unfinished.length + 1}.`,
    );
  if (problems.length > 0) return [...problems, `Error(s) found in configuration file : ${path}`];

  const describe = (proxy: ProxySection) =>
    `${proxy.mode} ${kindOf(proxy.kind)} '${proxy.name}' (${path}:${proxies[config.proxies.indexOf(proxy)]?.number})`;
  // A `connect` rule can give a check its port.
  const portless = /-check\s+connect/.test(text) ? [] : config.proxies.flatMap(portProblems);
  return [
    ...config.proxies.flatMap((proxy) => routeProblems(config, proxy, describe)),
    ...proxies.flatMap((section) => bodyProblems(path, section, duplicateServer)),
    ...portless,
  ];
}

function nameProblem(
  path: string,
  { number, keyword, words: [name = ''] }: Section,
  earlier: readonly Section[],
): string | undefined {
  const [odd] = /[^\w.:-]/.exec(name) ?? [];
  if (odd && !/^["']/.test(name))
    return `parsing [${path}:${number}] : character '${odd}' is not permitted in '${keyword}' name '${name}'.`;

  // A frontend and a backend may share a name, but `listen` is both.
  const other = earlier.find(
    (each) => each.words[0] === name && (each.keyword === keyword || [each.keyword, keyword].includes('listen')),
  );
  return (
    other &&
    `Parsing [${path}:${number}]: ${kindOf(keyword)} '${name}' has the same name as ${kindOf(other.keyword)} '${name}' declared at ${path}:${other.number}.`
  );
}

function bodyProblems(path: string, section: Section, problemOf: typeof lineProblem): string[] {
  return section.body.flatMap((line) => {
    const problem = problemOf(section, line);
    return problem ? `parsing [${path}:${line.number}] : ${problem}` : [];
  });
}

function lineProblem(section: Section, { keyword, words: [, second] }: Line): string | undefined {
  const [name] = section.words;
  if (ONE_ARGUMENT.includes(keyword) && second) return `'${keyword}' cannot handle unexpected argument '${second}'.`;
  if (section.keyword === 'defaults') {
    if (keyword === 'use_backend') return "'use_backend' not allowed in 'defaults' section.";
    if (keyword === 'acl' && !name) return "'acl' not allowed in anonymous 'defaults' section.";
  }
  return undefined;
}

function duplicateServer(section: Section, { number, keyword, words: [first] }: Line): string | undefined {
  if (keyword !== 'server') return undefined;

  const [name] = section.words;
  const other = section.body.find(
    (each) => each.number < number && each.keyword === keyword && each.words[0] === first,
  );
  return (
    other &&
    `${kindOf(section.keyword)} '${name}', another server named '${first}' was already defined at line ${other.number}, please use distinct names.`
  );
}

function routeProblems(
  config: HaproxyConfig,
  proxy: ProxySection,
  describe: (proxy: ProxySection) => string,
): string[] {
  if (proxy.kind === 'backend') return [];

  const problemOf = (name: string | null, keyword: string, use: string) => {
    const backend = name === null ? undefined : findBackend(config, name);
    if (backend === proxy) return [`Proxy '${name}': loop detected for ${keyword}: '${name}'.`];
    if (proxy.mode !== 'http' || backend?.mode !== 'tcp') return [];
    return [`${describe(proxy)} tries to use incompatible ${describe(backend)} ${use} (see 'mode').`];
  };
  return [
    ...problemOf(proxy.defaultBackend, 'default_backend', 'as its default backend'),
    ...proxy.routes.flatMap(({ backend }) => problemOf(backend, 'use_backend', "in a 'use_backend' rule")),
  ];
}

function portProblems({ kind, name, servers }: ProxySection): string[] {
  return servers
    .filter(({ check }) => check?.port === 0)
    .map(
      (server) => `config: ${kindOf(kind)} '${name}': server '${server.name}' has neither service port nor check port.`,
    );
}
