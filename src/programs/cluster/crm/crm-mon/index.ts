import { entryOf } from '../../../../kernel/records';
import { CibError } from '../../../../pacemaker/cib/errors';
import { mayUseCluster } from '../../../../pacemaker/cib/live';
import { shownHistory } from '../../../../pacemaker/fencer/history';
import { hasPacemaker, isFencerStarting } from '../../../../pacemaker/peers';
import type { Cluster } from '../../../../pacemaker/scheduler/model/cluster';
import { readStatus } from '../../../../pacemaker/scheduler/state';
import { readInterval } from '../../../../pacemaker/scheduler/values/interval';
import { isoTime } from '../../../../pacemaker/time';
import type { Process, Program } from '../../../../shell/process';
import type { Element } from '../../../../world/xml';
import { formatXml, LIBXML2 } from '../../../../xml/format';
import { glib } from '../../../kit/dialects';
import { exitWith, failWith } from '../../../kit/errors';
import { harmless, optionList, type ParsedArgs, unsimulated } from '../../../kit/options';
import { readCommandLine } from '../../../kit/program';
import { launcherState } from '../crmadmin';
import { checkEnvironment } from '../environment';
import { awaitDaemons } from '../hung-daemons';
import { printMessages } from '../messages';
import { xml } from '../output';
import { EX, releaseOptions, Tool, ToolError, usageScreen, versionText } from '../tool';
import type { StatusView } from './facts';
import { errorPage, htmlPage } from './html';
import { defaultSections, exclude, include, type Section, UnknownSectionError } from './sections';
import { simpleStatus } from './simple-status';
import { statusText } from './text';
import { statusXml } from './xml';

const OPTIONS = optionList(
  '-?, --help  Show this screen',
  'help-all: --help-all, --help-output, --help-display, --help-additional, --help-deprecated',
  '--output-as=FORMAT  console, html, text, xml, none',
  '--output-to=DEST',
  '--html-cgi',
  unsimulated('--html-stylesheet=URI'),
  '--html-title=TITLE',
  unsimulated('--text-fancy'),
  '-I, --include=SECTION(s)  Sections to show too',
  '-U, --exclude=SECTION(s)  Sections not to show',
  '--node=NODE  This node (or tag) only',
  '--resource=RSC  This resource (or tag) only',
  '-n, --group-by-node  Resources below their nodes',
  '-r, --inactive  Stopped resources too',
  '-f, --failcounts  Fail counts',
  '-o, --operations  Operation history',
  '-t, --timing-details  Operation history with times',
  '-c, --tickets  Tickets',
  '-m, --fence-history[=LEVEL]  Fencing history',
  '-L, --neg-locations[=VALUE]  Bans',
  '-A, --show-node-attributes  Node attributes',
  '-D, --hide-headers  No summary',
  // Pending operations are shown anyway; the option stays for old scripts.
  '-j, --pending',
  '-R, --show-detail  More details',
  '-b, --brief  Counts of resources',
  '-s, --simple-status  One line for monitoring systems',
  '-i, --interval=TIMESPEC  Time between updates',
  '-1, --one-shot  Once, then exit',
  unsimulated(
    '-d, --daemonize  crm_mon -1 --output-to=FILE',
    '-p, --pid-file=FILE',
    '-E, --external-agent=FILE  pcs alert create',
    '-e, --external-recipient=RCPT  pcs alert recipient add',
    '-W, --watch-fencing',
  ),
  '-h, --as-html=FILE',
  '-x, --xml-file=FILE',
  '-X, --as-xml',
  '-N, --disable-ncurses',
  '-w, --web-cgi',
  '-$, --version',
  harmless('-V, --verbose'),
  '-Q, --quiet',
);

/** What the sections come to after all options. Throws UnknownSection. */
function chooseSections({ args, format, release }: Tool): Set<Section> {
  const defaults = defaultSections(format, true);
  const sections = new Set(defaults);
  if (args.has('quiet') && release.tools.mon.quietHidesTimes) sections.delete('times');
  for (const { key: name, value } of args.given) {
    if (name === 'include') include(sections, value ?? '', defaults);
    else if (name === 'exclude') exclude(sections, value ?? '');
    else if (name === 'failcounts') sections.add('failcounts');
    else if (name === 'operations' || name === 'timing-details') sections.add('operations');
    else if (name === 'tickets') sections.add('tickets');
    else if (name === 'neg-locations') sections.add('bans');
    else if (name === 'show-node-attributes') sections.add('attributes');
    else if (name === 'hide-headers') exclude(sections, 'summary');
    else if (name === 'fence-history') chooseFencing(sections, value);
  }
  return sections;
}

/** Level 0: none; 1: failed and pending; 2 and 3: all. */
function chooseFencing(sections: Set<Section>, level: string | null): void {
  const number = Number.parseInt(level ?? '2', 10);
  for (const section of ['fencing-failed', 'fencing-pending', 'fencing-succeeded'] as const) sections.delete(section);
  if (number >= 1) sections.add('fencing-failed').add('fencing-pending');
  if (number >= 2) sections.add('fencing-succeeded');
}

type Connection = { kind: 'ok'; cib: Element } | { kind: 'failed'; message: string; status: number; server: boolean };

/** Reads the CIB of the file, or of the cluster by way of pacemakerd. */
function connect(tool: Tool): Connection {
  const { machine } = tool.process;
  if (tool.isLive) {
    if (launcherState(machine) === null)
      return { kind: 'failed', message: 'Connection refused', status: EX.disconnected, server: true };
    if (!mayUseCluster(machine, tool.process.credentials))
      return { kind: 'failed', message: 'Permission denied', status: 4, server: true };
  }
  try {
    return { kind: 'ok', cib: tool.modernize(tool.readCib()) };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return { kind: 'failed', message: error.message, status: error.status, server: false };
  }
}

/** Names that a tag stands for, or the name itself. */
function expandTag(cib: Element, name: string | undefined): ReadonlySet<string> | null {
  if (name === undefined) return null;
  const names = new Set([name]);
  const tags = cib.children[0]?.children.find((child) => child.name === 'tags');
  const tag = tags?.children.find((child) => child.attributes.id === name);
  for (const reference of tag?.children ?? []) if (reference.attributes.id) names.add(reference.attributes.id);
  return names;
}

/** Nodes go by their names; tags hold their ids. */
function nodeNames(cluster: Cluster, named: ReadonlySet<string> | null): ReadonlySet<string> | null {
  if (named === null) return null;
  return new Set([...named].map((name) => cluster.nodes.find(({ id }) => id === name)?.name ?? name));
}

function viewOf(tool: Tool, cib: Element, sections: ReadonlySet<Section>): StatusView {
  const { args, process } = tool;
  const { machine } = process;
  // Only then are constraints read at all; a lost ticket that fences or freezes shows in the lists above too.
  const cluster = readStatus(cib, tool.now, {
    release: tool.release,
    ticketLoss: sections.has('bans') || sections.has('tickets'),
  });
  return {
    cluster,
    now: tool.now,
    // That there is no DC is shown even if nobody asked.
    sections: cluster.dc ? sections : new Set([...sections, 'dc']),
    launcher: tool.isLive && !machine.pacemaker?.remote ? launcherState(machine) : null,
    fencing: tool.isLive && hasPacemaker(machine) ? shownHistory(machine) : null,
    fencerStarts: tool.isLive && hasPacemaker(machine) && isFencerStarting(machine),
    inactive: args.has('inactive') || tool.isXml,
    byNode: args.has('group-by-node'),
    internal: tool.isXml,
    brief: args.has('brief'),
    detail: args.has('show-detail'),
    descriptions: tool.release.display.describesAll && (args.has('show-detail') || args.has('show-description')),
    localNode: tool.isLive ? machine.pacemaker?.nodeName : undefined,
    timing: args.has('timing-details') || tool.isXml,
    onlyNodes: nodeNames(cluster, expandTag(cib, args.value('node'))),
    onlyResources: expandTag(cib, args.value('resource')),
  };
}

async function usage(process: Process, text: string): Promise<number> {
  await process.stderr.write(text);
  return EX.usage;
}

/** While the daemons come up, the tool waits until they have a configuration to show. */
async function waitForDaemons(process: Process): Promise<void> {
  await process.until((world) => {
    const state = world.machines[process.machineName]?.pacemaker;
    return state?.phase === 'starting' && Number(state.cib?.attributes.epoch ?? 0) === 0 ? undefined : true;
  }, STARTUP_LIMIT);
}

/** Status of a monitoring plugin that found the worst. */
const CRITICAL = 2;

/** One display: 0, or why there is none. */
async function showOnce(tool: Tool, sections: ReadonlySet<Section>): Promise<number> {
  const { process, args } = tool;
  if (tool.isLive) await awaitDaemons(process, tool.name);
  if (tool.isLive) await waitForDaemons(process);
  const connection = connect(tool);
  if (connection.kind === 'failed') {
    const launcher = tool.isLive && tool.format === 'text' ? launcherState(process.machine) : null;
    if (!connection.server && launcher && connection.status === EX.disconnected) {
      // pacemakerd answers, the CIB manager doesn't: no error for the tool.
      await process.stdout.write(`Status of pacemakerd: '${launcher.text}' (last updated ${isoTime(tool.now)})\n`);
      return failWith(process, `Could not connect to the CIB: ${connection.message}`, EX.ok);
    }
    if (!tool.isLive) return failWith(process, `Could not connect to the CIB: ${connection.message}`, EX.ok);
    if (connection.server && tool.release.liveTools.monNamesLauncher)
      tool.report(`error: Could not connect to launcher: ${connection.message}`);
    const simple = args.has('simple-status');
    tool.error(`${simple ? 'CLUSTER CRIT: ' : ''}Connection to cluster failed: ${connection.message}`);
    const status = simple ? CRITICAL : connection.status;
    await tool.flush(status);
    return status;
  }
  const view = viewOf(tool, connection.cib, sections);
  if (connection.cib.attributes['validate-with'] === 'none') tool.complain(`${tool.release.tools.noValidation}\n`);
  printMessages(tool, view.cluster);
  if (args.has('simple-status')) {
    const launcher = view.launcher ? statusText({ ...view, sections: new Set() }) : '';
    const line = simpleStatus(view);
    await process.stdout.write(launcher + line);
    // It means that something is wrong with the cluster.
    if (line.startsWith('CLUSTER WARN'))
      await process.stderr.write('Error outputting status info from the fencer or CIB\n');
    return EX.ok;
  }
  if (tool.isXml) {
    tool.elements.push(...statusXml(view));
    if (args.has('as-xml')) await process.stdout.write(oldDocument(tool));
    else await tool.flush(EX.ok);
  } else {
    if (tool.format === 'html') tool.print(cgiHeader(args) + htmlPage(view, args.value('html-title')));
    else if (tool.format !== 'none') tool.print(statusText(view));
    await tool.flush(EX.ok);
  }
  return EX.ok;
}

function cgiHeader(args: ParsedArgs): string {
  return args.has('web-cgi') || args.has('html-cgi') ? 'Content-Type: text/html\n\n' : '';
}

/** `--as-xml` has a root of its own, and no status. */
function oldDocument(tool: Tool): string {
  return formatXml(xml('crm_mon', { version: tool.release.version }, tool.elements), LIBXML2);
}

/** How long a display waits for daemons that are coming up. */
const STARTUP_LIMIT = 10_000;
const CLEAR = '\u001b[H\u001b[2J';
/** The terminal's other screen, so that what was there before is back afterwards. */
const ENTER = '\u001b[?1049h';
const LEAVE = '\u001b[?1049l';

/** What the screen says while pacemaker doesn't run; the display goes on when it is back. */
const WAITING = 'Waiting until cluster is available on this node ...\n';

/** The live screen. It is redrawn when the cluster changes and every few seconds, until a signal ends it. */
async function live(tool: Tool, sections: ReadonlySet<Section>, seconds: number): Promise<number> {
  const { process } = tool;
  let isOver = false;
  // Ended while it still waits, it has failed.
  let ended: number = EX.error;
  const end = () => {
    isOver = true;
  };
  process.onSignal('INT', end);
  process.onSignal('TERM', end);
  await process.stdout.write(ENTER);
  try {
    while (!isOver) {
      await process.stdout.write(CLEAR);
      const hasLauncher = launcherState(process.machine) !== null;
      ended = hasLauncher ? EX.ok : EX.error;
      if (hasLauncher) {
        const status = await showOnce(tool, sections);
        if (status !== EX.ok && status !== EX.disconnected) return status;
      } else await process.stdout.write(WAITING);
      const shown = process.machine.pacemaker?.cib;
      await process.until((world) => {
        const machine = world.machines[process.machineName];
        const isSame =
          machine?.pacemaker?.cib === shown && (machine && launcherState(machine) !== null) === hasLauncher;
        return isSame && !isOver ? undefined : true;
      }, seconds * 1000);
    }
  } finally {
    await process.stdout.write(LEAVE);
  }
  return ended;
}

/** `crm_mon`: the cluster's status. */
export const crmMon: Program = async (process) => {
  const options = releaseOptions(process, 'crm_mon', OPTIONS);
  const screen = usageScreen('crm_mon', "Shows the cluster's state.", options);
  const args = await readCommandLine(process, {
    options,
    dialect: glib,
    answers: { help: screen, 'help-all': screen, version: versionText(process) },
  });
  if (typeof args === 'number') return args;
  if (!(await checkEnvironment(process, args))) return EX.disconnected;
  const tool = new Tool(process, 'crm_mon', withFormat(args), screen, args.value('xml-file'));
  const format = args.value('output-as') ?? 'text';
  if (tool.release.tools.mon.checksFormat && !['console', 'html', 'none', 'text', 'xml'].includes(format))
    return failWith(process, `crm_mon: Error creating output format ${format}: Unknown output format`, EX.error);
  let sections: Set<Section>;
  try {
    sections = chooseSections(tool);
  } catch (error) {
    if (!(error instanceof UnknownSectionError)) throw error;
    return usage(process, `${screen}\ncrm_mon: ${error.message}\n`);
  }
  if (args.has('web-cgi') && !tool.isLive)
    return exitWith(process, cgiHeader(args) + errorPage('crm_mon: CGI mode used with CIB file'), EX.usage);
  try {
    tool.openOutput();
  } catch (error) {
    if (!(error instanceof ToolError)) throw error;
    return failWith(process, `crm_mon: ${error.message}`, error.status);
  }
  await tool.readStandardInput();
  const wanted = args.value('interval') ?? '5';
  const interval = readInterval(wanted);
  if (interval === null) {
    tool.error(`Invalid value for -i: ${wanted}`);
    await tool.flush(EX.usage);
    return EX.usage;
  }
  const oneShot = args.has('one-shot') || args.has('simple-status') || tool.format === 'xml' || tool.format === 'html';
  if (
    oneShot ||
    args.has('output-to') ||
    args.has('disable-ncurses') ||
    !process.stdout.isTerminal ||
    !process.tty ||
    !tool.isLive
  )
    return showOnce(tool, sections);
  return live(tool, sections, interval / 1000 || 5);
};

/** Old options for formats; a format that doesn't exist counts as text. */
function withFormat(args: ParsedArgs): ParsedArgs {
  const asked = args.has('as-xml')
    ? 'xml'
    : args.has('as-html') || args.has('web-cgi')
      ? 'html'
      : (args.value('output-as') ?? 'text');
  const format = ['xml', 'html', 'none'].includes(asked) ? asked : 'text';
  const implied: Record<string, string | undefined> = { 'output-as': format, 'output-to': args.value('as-html') };
  return { ...args, value: (name) => entryOf(implied, name) ?? args.value(name) };
}
