import { useEffect, useMemo, useState } from 'react';
import { SITE_FILE } from '../../../../engine/worlds/own-site-name';
import { planSite } from '../../../../lab/format/site/plan';
import { readSite } from '../../../../lab/format/site/read-site';
import { writeCommunity } from '../../../../network/rack';
import type { OwnSite } from '../../../../world/own-site';
import type { ManagementPort } from '../../../../world/rack';
import { useMessages, useTranslate } from '../../../messages';
import { parseBlocks } from '../../../shared/markdown/blocks';
import { Blocks, Prose } from '../../../shared/markdown/Prose';
import { showError } from '../../../shared/state/actions';
import { engine } from '../../../shared/state/engine';
import { LabScroll } from '../../lab/LabScroll';
import { PAGES } from '../../pages';
import { sandboxMessages } from '../messages';
import { Assumptions } from './Assumptions';
import { linkTo } from './draft';
import { Guide } from './Guide';
import { machineMessages } from './messages';

/** Fills the lab panel on the user's own machines. */
export default function SiteNotes({ world }: { world: string }) {
  const t = useMessages(machineMessages);
  const { more } = useMessages(sandboxMessages);
  const translate = useTranslate();
  const [site, setSite] = useState<OwnSite | null>(null);
  useEffect(() => void engine().ask('site.source', null).then(setSite, showError), []);
  if (!site) return null;

  const { guide, description } = site;
  const notes = (
    <>
      <details open={!guide}>
        <summary>{t.access}</summary>
        <Access description={description} />
        <Blocks blocks={parseBlocks(more)} />
      </details>
      <p>
        <a href={linkTo(site)}>{t.change}</a>
      </p>
    </>
  );

  if (guide)
    return (
      <Guide markdown={guide.markdown} world={world}>
        <Assumptions guide={guide} />
        {notes}
      </Guide>
    );

  return (
    <LabScroll>
      <Prose>
        <h1>{translate(PAGES.machines.title)}</h1>
        {notes}
      </Prose>
    </LabScroll>
  );
}

const accessTo = ({ hostname, address, username, password }: ManagementPort) => [
  hostname ? `${hostname} ${address}` : address,
  `${username} / ${password}`,
];

/** What the defaults have decided is needed too, to set up fencing or a ping resource. */
function Access({ description }: { description: string }) {
  const t = useMessages(machineMessages);
  const site = useMemo(() => planSite(readSite(description, SITE_FILE)), [description]);
  const { machines, hypervisor, bmcs, pdus, vcenter, virtualboxUser, networks, disks, password } = site;

  const entries = [
    ...machines.map(({ name, hostname, cards, prepared, volumeGroup }) => [
      hostname,
      ...cards.map((card) => `${card.name} ${card.address}`),
      ...disks.flatMap(({ devices }) => (devices.has(name) ? `/dev/${devices.get(name)}` : [])),
      ...(volumeGroup ? [`${t.volumeGroup} ${volumeGroup}`] : []),
      `${prepared === 'ready' || prepared === 'cluster' ? 'root, hacluster' : 'root'} / ${password}`,
    ]),
    [hypervisor.hostname, hypervisor.address, `root / ${hypervisor.password}`],
    ...bmcs.map((bmc) => [`${bmc.machine} BMC`, ...accessTo(bmc)]),
    ...pdus.map((pdu, at) => [
      `PDU ${at + 1}`,
      ...accessTo(pdu),
      t.community(writeCommunity(pdu)),
      ...pdu.outlets.flatMap(({ machine }, index) => (machine ? t.outlet(index + 1, machine) : [])),
    ]),
    vcenter ? ['vCenter', ...accessTo(vcenter)] : [],
    virtualboxUser ? ['VirtualBox', hypervisor.address, `${virtualboxUser} / ${hypervisor.password}`] : [],
    [t.router, ...networks.flatMap(({ router, prefix }) => (router ? `${router}/${prefix}` : []))],
  ].filter((entry) => entry.length > 1);

  return (
    <ul>
      {entries.map(([name, ...facts]) => (
        <li key={name}>
          <strong>{name}</strong>
          {facts.map((fact) => (
            <div key={fact}>{fact}</div>
          ))}
        </li>
      ))}
    </ul>
  );
}
