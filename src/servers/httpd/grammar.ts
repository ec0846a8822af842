/** Where a directive may stand and which arguments it takes, as `apache2 -t` of 2.4 showed. */
import { namesIn } from '../../kernel/support';
import { spellingOf } from './setting-support';
import { type ConfigLine, HttpdConfigError } from './syntax';

const PROCESS_SETTINGS = `User Group PidFile StartServers ServerLimit ThreadLimit ThreadsPerChild ThreadStackSize
  MinSpareThreads MaxSpareThreads MaxClients MaxRequestWorkers MaxRequestsPerChild MaxConnectionsPerChild MaxMemFree
  AsyncRequestWorkerFactor ListenBacklog SendBufferSize ReceiveBufferSize ScoreBoardFile CoreDumpDirectory`;
const HOST_SETTINGS = `ServerName DocumentRoot ErrorLog TransferLog ServerAdmin NameVirtualHost KeepAliveTimeout
  MaxKeepAliveRequests TypesConfig`;

const GLOBAL = namesIn(`${PROCESS_SETTINGS} Listen ExtendedStatus AcceptFilter Mutex <VirtualHost`);
const PER_HOST = namesIn(`${HOST_SETTINGS} ServerAlias CustomLog KeepAlive <Directory <Location`);

const ARGUMENTS: readonly (readonly [names: readonly string[], counts: readonly number[], complaint: string])[] = [
  [
    namesIn(`${PROCESS_SETTINGS} ${HOST_SETTINGS} ServerRoot DefaultRuntimeDir EnableMMAP EnableSendfile DefaultType`),
    [1],
    'takes one argument',
  ],
  [['SetHandler'], [1], 'takes one argument, a handler name that overrides any other configured handler'],
  [namesIn('LoadModule RedirectPermanent RedirectTemp ErrorDocument AcceptFilter'), [2], 'takes two arguments'],
  [namesIn('Define Alias ScriptAlias'), [1, 2], 'takes 1-2 arguments'],
  [['RedirectMatch'], [2, 3], 'takes two or three arguments'],
  [['Listen'], [1, 2], 'requires 1 or 2 arguments.'],
];

const OPTION = /^(All|None|ExecCGI|FollowSymLinks|Includes|IncludesNOEXEC|Indexes|MultiViews|SymLinksIfOwnerMatch)$/i;

/** Throws HttpdConfigError. */
export function checkGrammar(lines: readonly ConfigLine[], section = ''): void {
  for (const line of lines) {
    const name = spellingOf(line.name);
    const problem = placeProblem(name, section) || argumentProblem(name, line.words);
    if (problem) throw new HttpdConfigError(line, problem);

    checkGrammar(line.body, name);
  }
}

function placeProblem(name: string, section: string): string | false {
  if (section === '' && name === 'ServerAlias') return 'ServerAlias only used in <VirtualHost>';
  if (section === '') return name === 'AllowOverride' && 'AllowOverride not allowed here';
  if (section === '<VirtualHost')
    return GLOBAL.includes(name) && `${name.replace(/^<.*/, '$&>')} cannot occur within <VirtualHost> section`;

  const isForServer = GLOBAL.includes(name) || PER_HOST.includes(name);
  return isForServer && /^<(Directory|Location|Files)/.test(section) && `${name} not allowed in ${section}> context`;
}

function argumentProblem(name: string, words: readonly string[]): string | false {
  // A variable of the server's environment may stand for any words.
  if (words.some((word) => word.includes('${'))) return false;
  if (name === 'Options') return optionsProblem(words);
  if (name === 'ServerName' && words[0]?.includes('*'))
    return `Invalid ServerName "${words[0]}" use ServerAlias to set multiple server names.`;

  const [, counts, complaint] = ARGUMENTS.find(([names]) => names.includes(name)) ?? [];
  return counts !== undefined && !counts.includes(words.length) && `${name} ${complaint}`;
}

function optionsProblem(words: readonly string[]): string | false {
  const illegal = words.map((word) => word.replace(/^[+-]/, '')).find((word) => !OPTION.test(word));
  if (illegal !== undefined) return `Illegal option ${illegal}`;

  const options = words.map((word) => word.toLowerCase());
  if (options.includes('none', 1)) return "'Options None' must be the first Option given.";
  if (options.includes('all', 1)) return "'Options All' must be the first option given.";

  const signed = options.filter((word) => /^[+-]/.test(word));
  const whole = ['All', 'None'].find((name) => signed.some((word) => word.slice(1) === name.toLowerCase()));
  if (whole) return `You may not use 'Options +${whole}' or 'Options -${whole}'.`;

  const hasUnsigned = options.some((word) => !/^([+-]|all|none)/.test(word));
  return hasUnsigned && signed.length > 0 && 'Either all Options must start with + or -, or no Option may.';
}
