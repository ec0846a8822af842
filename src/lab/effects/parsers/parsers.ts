import { Config as MultipathConfig } from '../../../programs/storage/dm-multipath/config';
import { readConfig as readDrbd } from '../../../programs/storage/drbd/config';
import { isKnownSetting, settingProblems } from '../../../programs/storage/lvm/settings';
import { restoreConfig } from '../../../programs/storage/target/restore';
import { StartError } from '../../../servers/frontend/server';
import { readConfig as readHaproxy } from '../../../servers/haproxy/config';
import { readConfig as readKeepalived } from '../../../servers/keepalived/config/read';
import { serverSettings } from '../../../servers/mysql/config';
import { readConfig as readNginx } from '../../../servers/nginx/config';
import { writtenSettings } from '../../../servers/postfix/settings';
import { readRules, readSettings } from '../../../servers/postgresql/config';
import { ServerStartError } from '../../../servers/sql/server';
import type { Machine } from '../../../world/machine';

/** The parsers of configuration files that most labs never change. */
export const PARSERS = {
  drbd: { readConfig: readDrbd },
  haproxy: { readConfig: readHaproxy, error: StartError },
  keepalived: { readConfig: readKeepalived },
  lvm: { isKnownSetting, settingProblems },
  multipath: { read: (machine: Machine) => new MultipathConfig(machine) },
  mysqld: { serverSettings, error: ServerStartError },
  nginx: { readConfig: readNginx, error: StartError },
  postfix: { writtenSettings },
  postgres: { readRules, readSettings, error: ServerStartError },
  target: { restoreConfig },
};
