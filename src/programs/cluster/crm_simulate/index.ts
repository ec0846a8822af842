import { entryOf } from '../../../kernel/records';
import { FileError, normalizePath } from '../../../machine/files';
import { withoutUtf16 } from '../../../machine/utf16';
import { propertyDefaults } from '../../../pacemaker/cib/build-defaults';
import { CibError } from '../../../pacemaker/cib/errors';
import { isKnownSchema, isValidCib } from '../../../pacemaker/cib/schema';
import { isOlderSeries, needsUpgrade } from '../../../pacemaker/cib/upgrade';
import { readXmlFile } from '../../../pacemaker/cib/xml-file';
import { warningLines } from '../../../pacemaker/display/cluster-text';
import { graphDot } from '../../../pacemaker/scheduler/graph/dot';
import { transitionSummary } from '../../../pacemaker/scheduler/graph/summary';
import { runScheduler } from '../../../pacemaker/scheduler/index';
import { executionDate } from '../../../pacemaker/scheduler/simulation/report';
import { simulate } from '../../../pacemaker/scheduler/simulation/simulate';
import { readStatus } from '../../../pacemaker/scheduler/state';
import { formatMoment, parseIso8601 } from '../../../pacemaker/scheduler/values/iso8601';
import type { ProgramTable } from '../../../shell/process';
import type { Element } from '../../../world/xml';
import { formatXml } from '../../../xml/format';
import { harmless, optionList, unsimulated } from '../../kit/options';
import { storeFile } from '../../kit/store-file';
import { printMessages } from '../crm/messages';
import { schemaReport, tryLaterSchemas, unknownSchemaReport } from '../crm/schema-report';
import { defineTool, EX, parseInput, type Tool, ToolError } from '../crm/tool';
import { graphXml } from './graph-text';
import { applyModifications } from './modify';
import { privateChangeLines } from './private-changes';
import { profile } from './profile';
import { sectionXml } from './report-xml';
import { stateLines, stateXml } from './status';

/** What changes the input; --quorum counts beside one of them only. */
const MODIFICATIONS = [
  'node-up',
  'node-down',
  'node-fail',
  'op-inject',
  'watchdog',
  'ticket-grant',
  'ticket-revoke',
  'ticket-standby',
  'ticket-activate',
] as const;

/** What makes it show a response without carrying it out. */
const RESPONSES = ['run', 'save-graph', 'save-dotfile'] as const;

async function readInput(tool: Tool): Promise<Element> {
  const { args, process } = tool;
  const wording = tool.release.tools.simulate;
  // The last of the options that name an input counts. Without any, it is standard input, even on a running cluster.
  const given = args.given.findLast(({ key }) => ['live-check', 'xml-file', 'xml-pipe'].includes(key));
  const file = given?.key === 'xml-file' ? (given.value ?? undefined) : undefined;
  const isPipe = given === undefined || given.key === 'xml-pipe' || file === '-';
  if (!isPipe && file === undefined) {
    try {
      const cib = tool.readCib();
      return isOlderSeries(cib) ? tool.modernize(cib) : cib;
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      if (!wording.reportsConnection) throw new ToolError('CIB query failed: Input file not available', EX.noInput);
      tool.report(`Could not connect to the CIB: ${error.message}`);
      throw new ToolError('', error.status);
    }
  }
  const missing = new ToolError(...wording.unreadable(file, process.pid));
  let text: string;
  try {
    text = isPipe
      ? await process.stdin.readAll()
      : readXmlFile(process.machine, normalizePath(file ?? '', process.cwd), process.credentials);
  } catch (error) {
    if (error instanceof FileError) throw missing;
    throw error;
  }
  text = withoutUtf16(text);
  const cib = parseInput(tool, text);
  if (!cib) throw missing;
  const source = isPipe ? null : { file: file ?? '', text };
  if (isValidCib(cib, tool.release)) return tool.modernize(cib);
  if (isKnownSchema(cib, tool.release) && needsUpgrade(cib, tool.release)) {
    const later = tryLaterSchemas(cib, text, tool.release);
    tool.complain(later.report);
    if (later.cib) return tool.modernize(later.cib);
  } else tool.complain(schemaReport(cib, source, tool.release) + unknownSchemaReport(cib, source, tool.release));
  const isRefusedByName = !isKnownSchema(cib, tool.release) && !tool.release.cib.pseudoSchemas.includes(undefined);
  throw new ToolError('', isRefusedByName ? EX.error : EX.config);
}

/** With scores or utilization asked for, sections lose their headings and bullets. */
class Sections {
  #first = true;
  constructor(
    private readonly tool: Tool,
    private readonly plain: boolean,
  ) {}

  /** Lines between sections. */
  say(...lines: string[]): void {
    if (this.tool.args.has('quiet')) return;
    if (lines.length === 1 && lines[0] === '') return;
    this.tool.print(lines.map((line) => `${line}\n`).join(''));
  }

  /** A section, and its element or that one's name; `always`: even under --quiet. */
  add(title: string, lines: readonly string[], element: string | (() => Element), always = false): void {
    if (this.tool.isXml) this.tool.elements.push(typeof element === 'string' ? sectionXml(element, lines) : element());
    if (this.tool.args.has('quiet') && !always) return;
    const text = this.plain ? lines.flatMap(plainLine) : [...(title === '' ? [] : [title]), ...lines];
    this.tool.print(`${this.#first ? '' : '\n'}${text.map((line) => `${line}\n`).join('')}`);
    this.#first = false;
  }
}

function plainLine(line: string): string[] {
  const text = line.replace(/^ *\* /, '');
  if (/^(Node List|Full List of Resources):$/.test(text)) return [];
  if (/^(Clone Set|Resource Group|Container bundle( set)?): .*:$/.test(text)) return [];
  const nodes = /^(?:Remote|Guest)?(?:Online|OFFLINE): (\[ .* \])$/.exec(text);
  return [nodes?.[1] ?? text];
}

function save(tool: Tool, option: string, content: string): void {
  const path = tool.args.value(option);
  if (path === undefined) return;
  const { process } = tool;
  storeFile(process, normalizePath(path, process.cwd), content, { as: process.credentials });
}

/** The result goes where the input came from: a file; a running cluster isn't changed. */
function storeInput(tool: Tool, content: string): void {
  const path = tool.args.value('xml-file') ?? (tool.target.kind === 'file' ? tool.target.path : undefined);
  if (path === undefined) return;
  const { process } = tool;
  storeFile(process, normalizePath(path, process.cwd), content, { as: process.credentials });
}

const crmSimulate = defineTool({
  name: 'crm_simulate',
  helpGroups: 'operations synthetic artifact source',
  purpose: 'Shows what the cluster would do.',
  helpLetter: 'h',
  options: optionList(
    '-Q, --quiet  Only what is essential',
    "-R, --run  Show the cluster's response",
    '-S, --simulate  Carry the response out in a copy',
    '-X, --in-place  Carry it out and store the result',
    '-A, --show-attrs  Show node attributes',
    '-c, --show-failcounts  Show fail counts',
    '-s, --show-scores  Show allocation scores',
    '-U, --show-utilization  Show utilization',
    '-P, --profile=DIR  Time the scheduler on files',
    unsimulated('-N, --repeat=N'),
    harmless('-j, --pending  Kept for old callers'),
    '-u, --node-up=NODE  Bring a node online',
    '-d, --node-down=NODE  Take a node offline',
    '-f, --node-fail=NODE  Let a node fail',
    '-i, --op-inject=OPSPEC  RSC_OP_INTERVAL@NODE=RC as its last result',
    '-F, --op-fail=OPSPEC  Let an operation fail',
    '-t, --set-datetime=TIME  The moment to assume',
    '-q, --quorum=QUORUM  Whether there is quorum',
    '-w, --watchdog=DEVICE  Whether there is a watchdog',
    '-g, --ticket-grant=TICKET  Grant a ticket',
    '-r, --ticket-revoke=TICKET  Revoke a ticket',
    '-b, --ticket-standby=TICKET  Put a ticket in standby',
    '-e, --ticket-activate=TICKET  Activate a ticket',
    '-I, --save-input=FILE  Store the input',
    '-O, --save-output=FILE  Store the CIB reached',
    '-G, --save-graph=FILE  Store the graph',
    '-D, --save-dotfile=FILE  Store the graph for Graphviz',
    '-a, --all-actions  All actions in the picture',
    '-L, --live-check  Of the running cluster',
    '-x, --xml-file=FILE  Of a file',
    '-p, --xml-pipe  Of standard input',
  ),
  formatted: true,
  async run(tool) {
    const { args, release } = tool;
    const { headings } = release.tools.simulate;
    const directory = args.value('profile');
    if (directory !== undefined) return profile(tool, directory);
    const original = await readInput(tool);
    const scores = args.has('show-scores');
    const utilization = args.has('show-utilization');
    const modified = MODIFICATIONS.some((name) => args.has(name));
    const carryOut = args.has('simulate') || args.has('in-place') || args.has('op-fail');
    const respond = carryOut || scores || utilization || RESPONSES.some((name) => args.has(name));
    const { now, line: momentLine } = moment(tool, original);
    const sections = new Sections(tool, (scores || utilization) && (!headings || args.has('quiet')));
    /** Each reading of a CIB tells what time it is read for. */
    const tellMoment = () => sections.say(momentLine);
    tellMoment();
    const before = readStatus(original, now, { release });
    if ((original.attributes['validate-with'] ?? 'none') === 'none')
      tool.complain(`${tool.release.tools.noValidation}\n`);
    printMessages(tool, before, args.has('verbose'));
    sections.say(...warningLines(before));
    sections.add('Current cluster status:', stateLines(tool, before), () => stateXml('cluster_status', tool, before));
    const { cib, lines } = modified ? applyModifications(tool, before) : { cib: original, lines: [] };
    if (modified) {
      sections.add(
        'Performing Requested Modifications:',
        lines.map((line) => `  * ${line}`),
        'modifications',
      );
      tellMoment();
    }
    save(tool, 'save-input', formatXml(cib, tool.release.cib.xmlStyle));
    save(tool, 'save-output', formatXml(cib, tool.release.cib.xmlStyle));
    if (!respond) return EX.ok;
    const result = runScheduler(cib, now, {
      release,
      defaults: propertyDefaults(tool.process.machine),
    });
    if (modified) printMessages(tool, result.cluster);
    save(tool, 'save-graph', graphXml(result.transition, tool.release));
    save(tool, 'save-dotfile', graphDot(result.plan, args.has('all-actions')));
    const figures = [...(scores ? ['allocations'] : []), ...(utilization ? ['utilizations'] : [])].join('_');
    if (scores || utilization) {
      const notes = args.has('quiet') ? [] : privateChangeLines(result.cluster);
      const report = result.placement.report({ scores, utilization });
      const heading = entryOf(headings, figures);
      const items = heading ? report.map((line) => `  * ${line}`) : report;
      sections.add(heading ?? '', [...notes, ...items], () => sectionXml(figures, [...notes, ...report]), true);
    }
    sections.add('Transition Summary:', transitionSummary(result.plan), 'actions');
    if (!carryOut) return EX.ok;
    const simulation = simulate(cib, result.transition, now, {
      release,
      failures: args.values('op-fail'),
      clock: tool.now,
    });
    sections.add('Executing Cluster Transition:', simulation.lines, 'transition');
    tellMoment();
    const after = readStatus(simulation.cib, now, { pending: false, release });
    printMessages(tool, after);
    sections.add('Revised Cluster Status:', stateLines(tool, after), () =>
      stateXml('revised_cluster_status', tool, after),
    );
    save(tool, 'save-output', formatXml(simulation.cib, tool.release.cib.xmlStyle));
    if (args.has('in-place')) storeInput(tool, formatXml(simulation.cib, tool.release.cib.xmlStyle));
    if (simulation.complete) return EX.ok;
    tool.complain('Transition failed: terminated\nAn invalid transition was produced\n');
    return EX.error;
  },
});

/** The moment to decide for: the one asked for, the one that a saved CIB was decided at, or now; and what is said of it. */
function moment(tool: Tool, cib: Element): { now: number; line: string } {
  const asked = tool.args.value('set-datetime');
  const given = parseIso8601(asked);
  const date = executionDate(cib);
  const now = given !== null ? given * 1000 : (date ?? tool.now);
  if (asked !== undefined) return { now, line: `Setting effective cluster time: ${asked}` };
  return { now, line: date === null ? '' : `Using the original execution date of: ${formatMoment(date / 1000)}` };
}

export const programs: ProgramTable = { crm_simulate: crmSimulate };
