/** The settings that are in effect, wherever they are written, or their defaults. Empty if there is neither. */
import { clustersOf } from '../../analysis/facts/clusters';
import { parameterIn } from '../../analysis/facts/meaning';
import { selectedResources } from '../../analysis/facts/selected-resources';
import { entryOf } from '../../kernel/records';
import { readStatus } from '../../pacemaker/scheduler/state';
import { PROPERTIES } from '../../programs/cluster/pcs/profile/course/property-list';
import type { World } from '../../world/world';

const META_DEFAULTS: Readonly<Record<string, string>> = {
  priority: '0',
  critical: 'true',
  'target-role': 'Started',
  'is-managed': 'true',
  maintenance: 'false',
  'resource-stickiness': '0',
  'migration-threshold': 'INFINITY',
  'failure-timeout': '0',
  'multiple-active': 'stop_start',
  'allow-migrate': 'false',
  'clone-node-max': '1',
  'globally-unique': 'false',
  interleave: 'false',
  notify: 'false',
  promotable: 'false',
  'promoted-max': '1',
  'promoted-node-max': '1',
};

const DEVICE_DEFAULTS: Readonly<Record<string, string>> = {
  delay: '0',
  pcmk_delay_base: '0',
  pcmk_delay_max: '0',
  pcmk_action_limit: '1',
  pcmk_reboot_action: 'reboot',
  pcmk_off_action: 'off',
};

export function optionOf(world: World, name: string): string {
  const [cluster] = clustersOf(world);
  if (!cluster) return '';
  const { configured } = readStatus(cluster.cib, world.epoch + world.now).options;
  return configured.get(name) ?? PROPERTIES.find((each) => each.name === name)?.default ?? '';
}

export function metaOf(world: World, selector: string, name: string): string {
  const [resource] = selectedResources(world, selector);
  return (resource && (entryOf(resource.meta, name) ?? entryOf(META_DEFAULTS, name))) ?? '';
}

export function parameterOf(world: World, selector: string, name: string): string {
  const [resource] = selectedResources(world, selector);
  const defaults = resource?.agent.startsWith('stonith:') ? DEVICE_DEFAULTS : {};
  return parameterIn(resource?.parameters ?? {}, name) ?? entryOf(defaults, name) ?? '';
}
