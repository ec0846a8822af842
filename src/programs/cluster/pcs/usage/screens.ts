/** The usage screens of pcs 0.11.5: synopsis lines as they are, explanations in our own words. */
import { acl } from './sections/acl';
import { alert } from './sections/alert';
import { booth } from './sections/booth';
import { client } from './sections/client';
import { cluster } from './sections/cluster';
import { config } from './sections/config';
import { constraint } from './sections/constraint';
import { dr } from './sections/dr';
import { host } from './sections/host';
import { node } from './sections/node';
import { pcsd } from './sections/pcsd';
import { property } from './sections/property';
import { qdevice } from './sections/qdevice';
import { quorum } from './sections/quorum';
import { resource } from './sections/resource';
import { status } from './sections/status';
import { stonith } from './sections/stonith';
import { tag } from './sections/tag';
import type { UsageScreens } from './types';

export const screens: UsageScreens = {
  cluster,
  resource,
  stonith,
  constraint,
  property,
  acl,
  qdevice,
  quorum,
  booth,
  status,
  config,
  pcsd,
  host,
  node,
  alert,
  client,
  dr,
  tag,
};
