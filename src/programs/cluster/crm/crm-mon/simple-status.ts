import { instanceCounts } from '../../../../pacemaker/display/cluster-text';
import { NODE_MODES, nodeMode } from '../../../../pacemaker/display/node-text';
import { counted } from '../../../kit/text';
import type { StatusView } from './facts';

/** `--simple-status`: one line for monitoring systems. It names what is wrong, or else counts what is there. */
export function simpleStatus({ cluster }: StatusView): string {
  const { nodes } = cluster;
  const warnings = [
    nodes.some(({ isDc }) => isDc) ? '' : 'No DC',
    nodes.flatMap(({ online, name }) => (online ? [] : `offline node: ${name}`)).join(' '),
  ].filter((text) => text !== '');
  if (warnings.length > 0) return `CLUSTER WARN: ${warnings.join(', ')}\n`;

  const count = (mode: string | null) => nodes.filter((node) => nodeMode(node) === mode).length;
  const totals = [
    `${counted(count(null), 'node')} online`,
    ...NODE_MODES.filter((mode) => count(mode) > 0).map((mode) => counted(count(mode), `${mode} node`)),
    `${counted(instanceCounts(cluster).resources, 'resource instance')} configured`,
  ];
  return `CLUSTER OK: ${totals.join(', ')}\n`;
}
