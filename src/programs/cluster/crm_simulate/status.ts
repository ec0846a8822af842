import { statusLines } from '../../../pacemaker/scheduler/graph/report';
import type { WorkingSet } from '../../../pacemaker/scheduler/model/working-set';
import type { Element } from '../../../world/xml';
import type { StatusView } from '../crm/crm-mon/facts';
import { failureLine, shownFailures } from '../crm/crm-mon/failures';
import type { Section } from '../crm/crm-mon/sections';
import { attributeBlock, historyBlocks } from '../crm/crm-mon/text';
import { statusXml } from '../crm/crm-mon/xml';
import { xml } from '../crm/output';
import type { Tool } from '../crm/tool';

function viewOf(tool: Tool, ws: WorkingSet, sections: readonly Section[]): StatusView {
  return {
    ws,
    now: tool.now,
    sections: new Set(sections),
    launcher: null,
    fencing: null,
    inactive: true,
    byNode: false,
    internal: false,
    brief: false,
    detail: false,
    timing: false,
    onlyNodes: null,
    onlyResources: null,
  };
}

/** Below the nodes and resources, on demand: node attributes (-A) and fail counts (-c), as crm_mon has them. */
function extraLines(tool: Tool, ws: WorkingSet): string[] {
  const { args } = tool;
  const view = { ...viewOf(tool, ws, ['failures']), detail: true };
  const failures = args.has('show-failcounts')
    ? shownFailures(view).map((each) => `  * ${failureLine(view, each)}`)
    : [];
  const blocks = [
    ...(args.has('show-attrs') ? [attributeBlock(viewOf(tool, ws, ['attributes']))] : []),
    ...(args.has('show-failcounts') ? historyBlocks(viewOf(tool, ws, ['failcounts'])) : []),
    failures.length > 0 ? ['Failed Resource Actions:', ...failures] : [],
  ];
  return blocks.flatMap(([title, ...lines]) =>
    title === undefined ? [] : ['', `  * ${title}`, ...lines.map((line) => `  ${line}`)],
  );
}

/** The section about the cluster's state, without its heading; `orphans`: those that aren't active too. */
export function stateLines(tool: Tool, ws: WorkingSet, orphans: boolean): string[] {
  return [...statusLines(ws, '', orphans).slice(1), ...extraLines(tool, ws)];
}

export function stateXml(name: string, tool: Tool, ws: WorkingSet): Element {
  const sections: Section[] = ['nodes', 'resources'];
  if (tool.args.has('show-attrs')) sections.push('attributes');
  if (tool.args.has('show-failcounts')) sections.push('failcounts', 'failures');
  return xml(name, {}, statusXml(viewOf(tool, ws, sections)));
}
