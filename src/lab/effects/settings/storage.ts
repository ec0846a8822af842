import { CommandError } from '../../../programs/kit/errors';
import { configured, NODE_FIELDS } from '../../../servers/iscsid/settings';
import { Config, ConfigError, defaultSettings, LOCAL_CONF, LVM_CONF } from '../../../storage/lvm/config';
import { overlay } from '../../../storage/lvm/text';
import { parsers } from '../parsers/installed';
import { flattened, type Program } from './program';

const DRBD_CONF = '/etc/drbd.conf';

const lvm: Program = {
  name: 'lvm',
  paths: [LVM_CONF, LOCAL_CONF],
  isComplete: true,
  error: ConfigError,
  *written(machine) {
    for (const [path, value] of flattened(overlay(defaultSettings(machine), new Config(machine).given))) {
      const [section = '', name = ''] = path.split('/');
      // To LVM, an empty list is not the same as no list.
      if (parsers().lvm.isKnownSetting(section, name)) yield [path, value || (name.endsWith('list') ? '[]' : '')];
    }
  },
  ignored: (machine) =>
    parsers()
      .lvm.settingProblems(new Config(machine).given)
      .map((problem) => [/"(.*?)"/.exec(problem)?.[1] ?? '', problem]),
};

const multipath: Program = {
  name: 'multipath',
  paths: ['/etc/multipath.conf', '/etc/multipath/conf.d'],
  written: (machine) =>
    parsers()
      .multipath.read(machine)
      .sections.flatMap(({ path, lines }) => lines.map(([name, value]) => [`${path}/${name}`, value] as const)),
  ignored: (machine) =>
    parsers()
      .multipath.read(machine)
      .problems.map((problem) => [problem.replace(/.*: /, ''), problem]),
};

const drbd: Program = {
  name: 'drbd',
  paths: [DRBD_CONF, '/etc/drbd.d'],
  error: CommandError,
  *written(machine) {
    const { common, resources } = parsers().drbd.readConfig(machine, DRBD_CONF);
    yield* flattened(common, 'common');

    for (const { name, hosts, sections } of resources) {
      for (const { name: host, address, volumes } of hosts) {
        const settings = {
          address: `${address.address}:${address.port}`,
          disk: volumes.map(({ disk }) => disk),
          device: volumes.map(({ device }) => `/dev/drbd${device}`),
        };
        yield* flattened(settings, `${name}/${host}`);
      }
      yield* flattened(sections, name);
    }
  },
};

const iscsid: Program = {
  name: 'iscsid',
  paths: ['/etc/iscsi/iscsid.conf'],
  written: (machine) => Object.entries(configured(machine, NODE_FIELDS)),
};

export const STORAGE_PROGRAMS = [lvm, multipath, drbd, iscsid];
