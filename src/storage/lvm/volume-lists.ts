import type { LogicalVolume, VolumeGroup } from '../../world/lvm';
import type { Config } from './config';
import { nodeAt } from './text';

/** Whether an LV matches a volume list in lvm.conf by VG, name or tag. Every LV matches a list that is unset. */
export function isListed(config: Config, list: string, vg: VolumeGroup, lv: LogicalVolume): boolean {
  const tags = [...vg.tags, ...lv.tags];
  const names = [vg.name, `${vg.name}/${lv.name}`, ...tags.map((tag) => `@${tag}`)];
  if (tags.some((tag) => nodeAt(config.given, `tags/${tag}`))) names.push('@*');
  return config.list(`activation/${list}`)?.some((item) => names.includes(item)) ?? true;
}

export function isAutomatic(config: Config, vg: VolumeGroup, lv: LogicalVolume): boolean {
  return vg.autoactivation && lv.autoactivation && isListed(config, 'auto_activation_volume_list', vg, lv);
}

export function isReadOnly(config: Config, vg: VolumeGroup, lv: LogicalVolume): boolean {
  const list = 'read_only_volume_list';
  return !lv.writable || (config.list(`activation/${list}`) !== undefined && isListed(config, list, vg, lv));
}
