/** Reads the `logging` section of corosync.conf, which selects log destinations and priorities. */
import type { SupportTable } from '../kernel/support';
import { noticeNotSimulated, noticeSettings } from '../machine/support-notice';
import type { CorosyncSettings, LoggingSettings } from '../world/corosync';
import type { World } from '../world/world';
import { type ConfigSection, type CorosyncConfig, lastValue, sectionsOf } from './config';

/** syslog priority names, indexed by their numeric value. */
const PRIORITIES = ['emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug'];

export const LOGGING_SETTINGS: SupportTable = {
  works: 'to_syslog to_logfile logfile syslog_priority logfile_priority timestamp subsys',
  harmless: 'to_stderr blackbox',
  unsimulated: 'debug=off fileline=off function_name=off syslog_facility=daemon',
};

/** Returns an option's value from the last section that sets it. */
const valueIn = (sections: readonly ConfigSection[], key: string): string | undefined =>
  sections.map((section) => lastValue(section, key)).findLast((value) => value !== undefined);

function settingsIn(sections: readonly ConfigSection[]): LoggingSettings {
  const isOn = (key: string, otherwise: string) => ['yes', 'on', 'trace'].includes(valueIn(sections, key) ?? otherwise);
  const debug = isOn('debug', 'off');
  const priority = (key: string) => {
    const name = debug ? undefined : valueIn(sections, key)?.toLowerCase();
    return name === undefined ? undefined : PRIORITIES.indexOf(name === 'error' ? 'err' : name);
  };
  const [syslogPriority, logfilePriority] = [priority('syslog_priority'), priority('logfile_priority')];
  return {
    toSyslog: isOn('to_syslog', 'yes'),
    toLogfile: isOn('to_logfile', 'no'),
    logfile: valueIn(sections, 'logfile') ?? null,
    debug,
    ...(syslogPriority !== undefined && { syslogPriority }),
    ...(logfilePriority !== undefined && { logfilePriority }),
  };
}

export function loggingSettings(config: CorosyncConfig): CorosyncSettings['logging'] {
  const sections = sectionsOf(config, 'logging');
  const timestamp = valueIn(sections, 'timestamp') ?? 'hires';
  const subsystems = sections
    .flatMap((section) => sectionsOf(section, 'logger_subsys'))
    .map((own) => ({ name: lastValue(own, 'subsys') ?? '', ...settingsIn([...sections, own]) }));
  return {
    ...settingsIn(sections),
    ...((timestamp === 'off' || timestamp === 'hires') && { timestamp }),
    ...(subsystems.length > 0 && { subsystems }),
  };
}

/**
 * Reports logging options that are not simulated: the simulated corosync logs neither debug messages nor source
 * locations.
 */
export function noticeLogging(world: World, machineName: string, entries: CorosyncSettings['entries']): void {
  const place = "corosync's logging section";
  const options = entries.flatMap(({ key, value }): [string, string][] =>
    key.startsWith('logging.') ? [[key.slice(key.lastIndexOf('.') + 1), value]] : [],
  );
  noticeSettings(world, machineName, LOGGING_SETTINGS, options, place);
  for (const [name, value] of options)
    if (name.endsWith('_priority') && value === 'debug')
      noticeNotSimulated(world, machineName, `${name}: debug in ${place}`);
}
