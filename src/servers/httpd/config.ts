import { setEntry } from '../../kernel/records';
import { LenientRegExp } from '../../text/regex/bounded-regexp';
import { ACCESS_DIRECTIVE, type HostRules, type Requirement, readHostRules, readRequirement } from './access';
import type { ConfigInputs } from './config-inputs';
import { type Redirect, readRedirect } from './redirects';
import { type ConfigLine, HttpdConfigError, readConfigFile, sectionText } from './syntax';
import { unsimulatedLines } from './unsimulated';

/** Directives for a directory or for a place in the URL space. */
export interface Section {
  readonly kind: 'directory' | 'location' | 'location-match' | 'files' | 'files-match';
  readonly path: string;
  /** The number of the virtual host in which it stands, and to which alone it applies. */
  readonly virtual?: number;
  readonly access: Requirement | null;
  readonly hosts?: HostRules;
  readonly handler: string | null;
  /** `Options`, in words; null: as above. */
  readonly options: readonly string[] | null;
  /** Status to what is answered instead of the usual error page. */
  readonly errorDocuments: Readonly<Record<string, string>>;
}

/** What one host of a server serves. */
export interface Host {
  /** `*:80`, or several with spaces between them; null for the main server. */
  readonly address: string | null;
  /** The file and line of its `<VirtualHost>`. */
  readonly place?: string;
  readonly names: readonly string[];
  readonly documentRoot: string;
  readonly directoryIndex: readonly string[];
  readonly aliases: readonly (readonly [string, string])[];
  readonly errorLog: string;
  readonly customLogs: readonly (readonly [string, string])[];
  readonly redirects: readonly Redirect[];
  /** `ProxyPass`: a path, and the URL that answers for it; `!`: this server does. */
  readonly proxies?: readonly (readonly [string, string])[];
}

/** The configuration that a running server works with. */
export interface HttpdConfig {
  readonly root: string;
  readonly listen: readonly { readonly address: string; readonly port: number }[];
  readonly user: string;
  readonly pidFile: string;
  readonly serverName: string | null;
  readonly host: Host;
  readonly virtual: readonly Host[];
  readonly sections: readonly Section[];
  /** The directives that have no effect here, each with its file. */
  readonly unsimulated?: readonly string[];
  readonly defines: readonly string[];
  /** `TypesConfig`, unless it names the system's table, which is built in here. */
  readonly typesFile?: string;
}

interface HostDraft {
  address: string | null;
  place?: string;
  names: string[];
  documentRoot: string;
  directoryIndex: string[];
  aliases: [string, string][];
  errorLog: string;
  customLogs: [string, string][];
  redirects: Redirect[];
  proxies?: [string, string][];
}

interface Draft {
  root: string;
  listen: { address: string; port: number }[];
  user: string;
  pidFile: string;
  serverName: string | null;
  host: HostDraft;
  virtual: HostDraft[];
  sections: Section[];
  defines: string[];
  typesFile?: string;
}

/** What the server's build and its command line say. */
export interface ConfigOptions {
  readonly root: string;
  readonly pidFile: string;
  readonly defines: readonly string[];
  /** A DocumentRoot needn't exist, as with `httpd -T`. */
  readonly skipsDocumentRootCheck?: boolean;
}

/** Reads a server's configuration with all that it includes. Throws HttpdConfigError. */
export function readConfig(inputs: ConfigInputs, path: string, options: ConfigOptions): HttpdConfig {
  const draft: Draft = {
    root: options.root,
    listen: [],
    user: 'apache',
    pidFile: options.pidFile,
    serverName: null,
    host: {
      address: null,
      names: [],
      documentRoot: `${options.root}/htdocs`,
      directoryIndex: [],
      aliases: [],
      errorLog: 'logs/error_log',
      customLogs: [],
      redirects: [],
    },
    virtual: [],
    sections: [],
    defines: [...options.defines],
  };
  const lines = readConfigFile(inputs, path, { ...options, root: () => draft.root, defines: draft.defines });
  for (const line of lines) {
    checkAccount(inputs, line);
    apply(draft, line, draft.host);
  }
  if (draft.host.directoryIndex.length === 0) draft.host.directoryIndex.push('index.html');
  const inherit = (host: HostDraft): HostDraft => ({
    ...host,
    directoryIndex: host.directoryIndex.length > 0 ? host.directoryIndex : draft.host.directoryIndex,
    customLogs: host.customLogs.length > 0 ? host.customLogs : draft.host.customLogs,
    aliases: [...host.aliases, ...draft.host.aliases],
    redirects: [...host.redirects, ...draft.host.redirects],
  });
  const unsimulated = [...new Set(unsimulatedLines(lines))];
  return { ...draft, virtual: draft.virtual.map(inherit), ...(unsimulated.length > 0 && { unsimulated }) };
}

function checkAccount(inputs: ConfigInputs, line: ConfigLine): void {
  const [account = ''] = line.words;
  if (account.startsWith('#')) return;
  if (line.name === 'user' && inputs.uid(account) === undefined)
    throw new HttpdConfigError(null, `bad user name ${account}`, 'AH00543');
  if (line.name === 'group' && inputs.gid(account) === undefined)
    throw new HttpdConfigError(null, `bad group name ${account}`, 'AH00544');
  if (line.name === 'user' && inputs.uid(account) === 0)
    throw new HttpdConfigError(line, 'Error: Apache has not been designed to serve pages while running as root.');
}

function apply(draft: Draft, line: ConfigLine, host: HostDraft): void {
  const { name, words } = line;
  const [first = '', second = ''] = words;
  if (ACCESS_DIRECTIVE.test(name)) throw new HttpdConfigError(line, `${line.written} not allowed here`);
  if (name === 'customlog' && (words.length < 2 || words.length > 3))
    throw new HttpdConfigError(line, 'CustomLog takes two or three arguments');
  switch (name) {
    case 'serverroot':
      draft.root = first;
      return;
    case 'listen':
      addListener(draft, line);
      return;
    case 'user':
      draft.user = first;
      return;
    case 'pidfile':
      draft.pidFile = first;
      return;
    case 'typesconfig':
      draft.typesFile = first === '/etc/mime.types' ? undefined : first;
      return;
    case 'define':
      draft.defines.push(first);
      return;
    case 'servername':
      if (host.address === null) draft.serverName = first;
      host.names.unshift(first.replace(/:\d+$/, ''));
      return;
    case 'serveralias':
      host.names.push(...words);
      return;
    case 'documentroot':
      host.documentRoot = first.replace(/(.)\/$/, '$1');
      return;
    case 'directoryindex':
      host.directoryIndex.push(...words);
      return;
    case 'proxypass':
      host.proxies = [...(host.proxies ?? []), [first, second]];
      return;
    case 'alias':
    case 'scriptalias':
      host.aliases.push([first, second]);
      return;
    case 'errorlog':
      host.errorLog = first;
      return;
    case 'customlog':
    case 'transferlog':
      host.customLogs.push([first, second || 'common']);
      return;
    case 'redirect':
    case 'redirectpermanent':
    case 'redirecttemp':
    case 'redirectmatch':
      host.redirects.push(readRedirect(line));
      return;
    case 'errordocument':
      draft.sections.push({
        ...sectionOf('directory', '/', []),
        errorDocuments: { [first]: second },
      });
      return;
    case '<virtualhost':
      virtualHost(draft, line);
      return;
    case '<directory':
    case '<location':
    case '<locationmatch':
    case '<files':
    case '<filesmatch':
      draft.sections.push(readSection(line));
      return;
    default:
  }
}

function listenAddress(line: ConfigLine): { address: string; port: number } {
  const text = line.words[0] ?? '';
  const match = /^(?:\[?([^\]]*?)\]?:)?(\d+)$/.exec(text);
  const port = Number(match?.[2] ?? Number.NaN);
  if (!match || !(port >= 1 && port <= 65_535)) throw new HttpdConfigError(line, 'Port must be specified');
  const address = match[1] ?? '*';
  return { address: address === '' ? '*' : address, port };
}

function addListener({ listen }: Draft, line: ConfigLine): void {
  const { address, port } = listenAddress(line);
  if (listen.some((other) => other.address === address && other.port === port))
    throw new HttpdConfigError(line, 'Cannot define multiple Listeners on the same IP:port');

  listen.push({ address, port });
}

function virtualHost(draft: Draft, line: ConfigLine): void {
  const host: HostDraft = {
    address: line.words.join(' ') || '*:80',
    place: `${line.file}:${line.line}`,
    names: [],
    documentRoot: draft.host.documentRoot,
    directoryIndex: [],
    aliases: [],
    errorLog: draft.host.errorLog,
    customLogs: [],
    redirects: [],
  };
  const shared = draft.sections.length;
  for (const inner of line.body) apply(draft, inner, host);
  const own = draft.sections.splice(shared);
  draft.sections.push(...own.map((section) => ({ ...section, virtual: draft.virtual.length })));
  draft.virtual.push(host);
}

function sectionOf(kind: Section['kind'], path: string, body: readonly ConfigLine[]): Section {
  let handler: string | null = null;
  let options: string[] | null = null;
  const errorDocuments: Record<string, string> = {};
  for (const { name, words } of body) {
    if (name === 'sethandler') handler = words[0] ?? null;
    else if (name === 'options') options = [...words];
    else if (name === 'errordocument') setEntry(errorDocuments, words[0] ?? '', words.slice(1).join(' '));
  }
  const hosts = readHostRules(body);
  return { kind, path, access: readRequirement(body), ...(hosts && { hosts }), handler, options, errorDocuments };
}

function readSection(line: ConfigLine): Section {
  const kinds = {
    '<directory': 'directory',
    '<location': 'location',
    '<locationmatch': 'location-match',
    '<files': 'files',
    '<filesmatch': 'files-match',
  } as const;
  const regular = line.words[0] === '~';
  const path = sectionText(regular ? (line.words[1] ?? '') : (line.words[0] ?? ''));
  const kind = regular ? 'location-match' : kinds[line.name as keyof typeof kinds];
  try {
    if (kind.endsWith('-match')) new LenientRegExp(path);
  } catch (error) {
    throw error instanceof SyntaxError ? new HttpdConfigError(line, 'Regex could not be compiled') : error;
  }
  return sectionOf(kind, path.replace(/(.)\/$/, '$1'), line.body);
}
