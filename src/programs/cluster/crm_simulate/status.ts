import { statusLines } from '../../../pacemaker/display/cluster-text';
import type { Cluster } from '../../../pacemaker/scheduler/model/cluster';
import type { Element } from '../../../world/xml';
import type { StatusView } from '../crm/crm-mon/facts';
import { failureLine, shownFailures } from '../crm/crm-mon/failures';
import type { Section } from '../crm/crm-mon/sections';
import { attributeBlock, historyBlocks } from '../crm/crm-mon/text';
import { statusXml } from '../crm/crm-mon/xml';
import { xml } from '../crm/output';
import type { Tool } from '../crm/tool';

function viewOf(tool: Tool, cluster: Cluster, sections: readonly Section[]): StatusView {
  return {
    cluster,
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
function extraLines(tool: Tool, cluster: Cluster): string[] {
  const { args } = tool;
  const view = { ...viewOf(tool, cluster, ['failures']), detail: true };
  const failures = args.has('show-failcounts')
    ? shownFailures(view).map((each) => `  * ${failureLine(view, each)}`)
    : [];
  const blocks = [
    ...(args.has('show-attrs') ? [attributeBlock(viewOf(tool, cluster, ['attributes']))] : []),
    ...(args.has('show-failcounts') ? historyBlocks(viewOf(tool, cluster, ['failcounts'])) : []),
    failures.length > 0 ? ['Failed Resource Actions:', ...failures] : [],
  ];
  return blocks.flatMap(([title, ...lines]) =>
    title === undefined ? [] : ['', `  * ${title}`, ...lines.map((line) => `  ${line}`)],
  );
}

/** The section about the cluster's state, without its heading. */
export function stateLines(tool: Tool, cluster: Cluster): string[] {
  return [...statusLines(cluster), ...extraLines(tool, cluster)];
}

export function stateXml(name: string, tool: Tool, cluster: Cluster): Element {
  const sections: Section[] = ['nodes', 'resources'];
  if (tool.args.has('show-attrs')) sections.push('attributes');
  if (tool.args.has('show-failcounts')) sections.push('failcounts', 'failures');
  return xml(name, {}, statusXml(viewOf(tool, cluster, sections)));
}
