/** LVM's check of the values in lvm.conf, for the settings that have an effect here. */
import { namesIn } from '../../../kernel/support';
import type { Section, Value } from '../../../storage/lvm/text';

const BOOLEANS = namesIn(`config/checks devices/use_devicesfile devices/scan_lvs devices/multipath_component_detection
  backup/backup backup/archive global/test global/metadata_read_only global/event_activation global/use_lvmlockd`);
const STRINGS = namesIn(`devices/devicesfile global/units global/system_id_source global/system_id_file
  activation/activation_mode local/system_id`);
const LISTS =
  namesIn(`devices/filter devices/global_filter activation/volume_list activation/auto_activation_volume_list
  activation/read_only_volume_list local/extra_system_ids`);

const NEVER_EMPTY = namesIn(`devices/filter devices/global_filter devices/devicesfile global/units
  global/system_id_source activation/activation_mode`);

function typeOf(path: string): string | undefined {
  if (BOOLEANS.includes(path)) return 'boolean';
  if (STRINGS.includes(path)) return 'string';
  return LISTS.includes(path) ? 'array with values of type: string' : undefined;
}

export function typeProblem(path: string, value: Value | Section): string | undefined {
  const expected = typeOf(path);
  if (expected === undefined) return undefined;

  const invalid = (reason: string) => `Configuration setting "${path}" invalid. ${reason}`;
  const mistyped = (found: string) =>
    `WARNING: Configuration setting "${path}" has invalid type. Found ${found} but expected ${expected}.`;
  if (value instanceof Map) return mistyped('section');

  // LVM makes no difference between a value and a list of one.
  const items = typeof value === 'object' ? value : [value];
  if (items.length !== 1 && !LISTS.includes(path)) return mistyped('array');
  if (items.length === 0 && NEVER_EMPTY.includes(path)) return invalid('Empty value not allowed.');

  for (const item of items) {
    if (typeof item === 'number') {
      if (!Number.isInteger(item)) return mistyped('float');
      if (expected !== 'boolean') return mistyped('integer');
    } else if (expected === 'boolean' && !/^(y|n|yes|no|on|off|true|false)$/i.test(item))
      return invalid(
        `Found string value "${item}", expected boolean value: 0/1, "y/n", "yes/no", "on/off", "true/false".`,
      );
    else if (item === '' && NEVER_EMPTY.includes(path)) return invalid('It cannot be set to an empty value.');
  }
  return undefined;
}
