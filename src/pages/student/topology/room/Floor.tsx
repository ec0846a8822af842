import { useMessages } from '../../../messages';
import { siteName } from '../../../shared/state/cluster';
import { ConstraintTags } from '../constraints/ConstraintTags';
import { useDrawing } from '../drawing';
import type { Box } from '../layout/geometry';
import { topologyMessages } from '../messages';
import { ResourceChip } from '../ResourceChip';
import { shownChips } from '../scene/services';
import { serviceMessages } from '../services/messages';
import { replicatedGroupsOf } from '../services/role-groups';
import { DETAIL } from './detail';
import { Fitted, HiddenCount } from './Fitted';
import { roomMessages } from './messages';
import { Tag } from './Tag';

/** Below the machines: the state of replication, whether fencing is off, and the resources that run nowhere. */
export function Floor({ box }: { box: Box }) {
  const t = useMessages(topologyMessages);
  const { fencingOff } = useMessages(roomMessages);
  const { view, scene, selectedResource } = useDrawing();
  const groups = replicatedGroupsOf(view, useMessages(serviceMessages));
  const { chips, omitted } = shownChips(view, scene, null, selectedResource);
  const unfenced = view.sites.flatMap(({ site, fencing }) => (fencing === 'off' ? siteName(site) : []));
  return (
    <div className="tray" style={box}>
      <Fitted size={box} unrendered={omitted}>
        {groups.map(({ key, name, tone, text }) => (
          <Tag key={key} className="is-roles" tone={tone === 'good' ? 'storage' : tone} detail="trouble">
            {name} · {text}
          </Tag>
        ))}
        {unfenced.length > 0 && (
          <Tag tone="plain" detail="role" glyph="bolt" title={t.fence.disabled}>
            {fencingOff}
            {unfenced.length < view.sites.length && `: ${unfenced.join(', ')}`}
          </Tag>
        )}
        {chips.length > 0 && (
          <span className="tray-name" data-detail={DETAIL.fault}>
            {t.resource.tray}
          </span>
        )}
        {chips.map((chip, at) => (
          <ResourceChip key={chip.key} chip={chip} isFirst={at === 0} />
        ))}
        <HiddenCount />
        <ConstraintTags machine={null} />
      </Fitted>
    </div>
  );
}
