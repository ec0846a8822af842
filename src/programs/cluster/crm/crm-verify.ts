import { FileError, normalizePath } from '../../../machine/files';
import { withoutUtf16 } from '../../../machine/utf16';
import { CibError } from '../../../pacemaker/cib/errors';
import { isValidCib } from '../../../pacemaker/cib/schema';
import { readXmlFile } from '../../../pacemaker/cib/xml-file';
import { runScheduler } from '../../../pacemaker/scheduler/index';
import type { Program } from '../../../shell/process';
import type { Element } from '../../../world/xml';
import { formatXml } from '../../../xml/format';
import { parseXml, XmlError } from '../../../xml/parse';
import { optionList } from '../../kit/options';
import { verify } from './config-problems';
import { messageLine } from './messages';
import { type Source, schemaReport } from './schema-report';
import { defineTool, EX, type Tool, ToolError } from './tool';

async function readInput(tool: Tool): Promise<{ cib: Element; source: Source | null }> {
  const file = tool.args.has('live-check') ? undefined : tool.args.value('xml-file');
  if (file !== undefined) return readFileInput(tool, file);
  return { cib: await readOther(tool), source: null };
}

async function readOther(tool: Tool): Promise<Element> {
  const { args, process } = tool;
  const live = args.has('live-check');
  const text = live
    ? undefined
    : (args.value('xml-text') ?? (args.has('xml-pipe') ? await process.stdin.readAll() : undefined));
  if (text !== undefined) {
    try {
      return parseXml(text, { comments: true });
    } catch (error) {
      if (!(error instanceof XmlError)) throw error;
      if (error.partial) return error.partial;
      throw new ToolError("Couldn't parse input string", EX.error);
    }
  }
  if (!live) throw new ToolError('No configuration source specified.  Use --help for usage information.', EX.error);
  try {
    return tool.readCib();
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    throw new ToolError('CIB query failed: Input file not available', EX.noInput);
  }
}

function readFileInput(tool: Tool, file: string): { cib: Element; source: Source } {
  const { process } = tool;
  let text = '';
  try {
    text = withoutUtf16(readXmlFile(process.machine, normalizePath(file, process.cwd), process.credentials));
    return { cib: parseXml(text, { comments: true }), source: { file, text } };
  } catch (error) {
    if (error instanceof XmlError && error.partial) return { cib: error.partial, source: { file, text } };
    if (error instanceof FileError || error instanceof XmlError)
      throw new ToolError(`Couldn't parse input file: ${file}`, EX.error);
    throw error;
  }
}

function saveCopy(tool: Tool, cib: Element): void {
  const path = tool.args.value('save-xml');
  try {
    if (path !== undefined) tool.save(path, formatXml(cib));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    tool.error(`Could not write ${path}: ${error.text}`);
  }
}

/** `crm_verify`: whether a configuration is valid and sensible. */
export const crmVerify: Program = defineTool({
  name: 'crm_verify',
  helpGroups: 'data additional',
  purpose: 'Checks a configuration for errors.',
  formatted: true,
  options: optionList(
    '-L, --live-check  Of the running cluster',
    '-x, --xml-file=FILE  Of a file',
    '-p, --xml-pipe  Of standard input',
    '-X, --xml-text=XML  Of a text',
    '-S, --save-xml=FILE  File to write it to',
  ),
  async run(tool) {
    const { cib, source } = await readInput(tool);
    const verbose = tool.args.count('verbose') > 0;
    if (cib.name !== 'cib')
      throw new ToolError(
        'This tool can only check complete configurations (i.e. those starting with <cib>).',
        EX.protocol,
      );
    saveCopy(tool, cib);
    const isValid = isValidCib(cib, tool.release);
    tool.complain(schemaReport(cib, source, tool.release));
    if (!isValid && verbose)
      tool.complain(messageLine({ level: 'error', source: 'main', text: 'CIB did not pass schema validation' }));
    if ((cib.attributes['validate-with'] ?? 'none') === 'none')
      tool.complain(
        'Schema validation of configuration is disabled (enabling is encouraged and prevents common misconfigurations)\n',
      );
    const { messages, verdict } = isValid
      ? verify(runScheduler(tool.modernize(cib), tool.now))
      : { messages: [], verdict: 'errors' };
    if (verbose) for (const message of messages) tool.complain(messageLine(message));
    const more = verbose ? '' : '\n-V may provide more details';
    if (verdict === 'errors') {
      tool.error(`Errors found during check: config not valid${more}`);
      return EX.config;
    }
    if (verdict === 'warnings') {
      tool.error(`Warnings found during check: config may not be valid${more}`);
      return EX.config;
    }
    return EX.ok;
  },
});
