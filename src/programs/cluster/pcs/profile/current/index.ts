import type { PcsProfile } from '../../context';
import { boothCommands } from './booth';
import { clusterCommands } from './cluster';
import { commandLine } from './command-line';
import { configCommands } from './config';
import { configuration, configurationCommands } from './configuration';
import { constraintCommands, constraints } from './constraints';
import { defaultsCommands } from './defaults';
import { help } from './help';
import { properties, propertyCommands } from './properties';
import { resource, resourceCommands } from './resource';
import { rules } from './rules';
import { status, statusCommands } from './status';
import { stonith, stonithCommands } from './stonith';

/** pcs 0.12.0.2, as Debian 13 has it. */
export const CURRENT: PcsProfile = {
  commandLine,
  commands: {
    ...boothCommands,
    ...clusterCommands,
    ...configCommands,
    ...configurationCommands,
    ...constraintCommands,
    ...defaultsCommands,
    ...propertyCommands,
    ...resourceCommands,
    ...statusCommands,
    ...stonithCommands,
  },
  configuration,
  constraints,
  help,
  properties,
  rules,
  resource,
  status,
  stonith,
};
