import type { CSSProperties } from 'react';
import { entryOf } from '../../../kernel/records';
import { useMessages } from '../../messages';
import { isActiveTwice, isPromotedTwice } from '../../shared/state/health';
import { Control } from './Control';
import { type Chip, isGroup, isPinned, plainId } from './chips';
import { classes, type Drawing, useDrawing } from './drawing';
import { Glyph } from './Glyph';
import { chipLabel } from './labels';
import { unitOf } from './layout/layout';
import { mechanismMessages } from './mechanism/messages';
import { StepNumber } from './mechanism/Steps';
import { topologyMessages } from './messages';
import { ResourceMark } from './ResourceMark';
import { DETAIL } from './room/detail';
import { isSbdDevice } from './sbd/fencing';
import { isBackground } from './scene/services';
import { isGuestResource } from './services/guests';

function detailOf({ chip, isMember, isFirst }: ChipProps, { scene, selectedResource }: Drawing): number {
  if (isPinned(chip, selectedResource)) return DETAIL.trouble;
  if (scene.hasWholeNames && isGroup(chip) && chip.machine !== null) return DETAIL.trouble;
  if (chip.isNamed) return DETAIL.namedResource;
  if (isMember) return DETAIL.groupMember;
  if (chip.isHelper) return DETAIL.helper;
  return isFirst ? DETAIL.trouble : DETAIL.resource;
}

interface ChipProps {
  readonly chip: Chip;
  readonly isMember?: boolean;
  /** A crowded machine still shows one of its services. */
  readonly isFirst?: boolean;
}

/** A resource on a card or in the tray. A group holds the chips of its members. */
export function ResourceChip({ chip, isMember = false, isFirst = false }: ChipProps) {
  const t = useMessages(topologyMessages).resource;
  const { believedRunning } = useMessages(mechanismMessages);
  const drawing = useDrawing();
  const { view, scene, layout, actions, selectedResource } = drawing;
  const { resource, state, machine, managed, members } = chip;
  const { id, address, lacksTicket } = resource;
  const isRival = state === 'promoted' && isPromotedTwice(resource);
  const isTwice = isRival || (machine !== null && isActiveTwice(view, resource));
  // A pill has room for one mark, and this one matters most.
  const hasWarning = isTwice && !isRival && !scene.isDetailed;
  const isPartial = state === 'started' && chip.runningShare < 1;
  const isPlain = state === 'started' || state === 'stopped' || isMember;
  const note = [
    !isPlain && !isRival && t.state[state],
    chip.isUnnoticed && !isMember && believedRunning,
    isTwice && !isMember && (isRival ? t.promotedTwice : t.twice),
    !managed && !isMember && t.unmanaged,
    machine === null && state === 'stopped' && lacksTicket && t.noTicket,
  ].filter(Boolean);
  const isOpen = state !== 'lost' && (!chip.isHelper || isPinned(chip, selectedResource));
  const detail = isTwice && !isMember ? DETAIL.trouble : detailOf({ chip, isMember, isFirst }, drawing);
  // A row has a place for each chip, so none is left out.
  const row = unitOf(layout, machine)?.row;
  const step = view.mechanism.steps.find((each) => each.machine === machine && each.resource === plainId(id));

  // The label begins with the visible text, so that voice control finds the chip.
  const states = [...new Set([...note, isPartial ? t.partlyStarted : t.state[state]])].join(', ');
  const label =
    note.length === 0 && address !== null
      ? t.chip(`${id} ${address}`, states, machine, null)
      : t.chip(id, states, machine, address);

  return (
    <div
      className={classes(
        'chip-box',
        `state-${state}`,
        members.length > 0 && 'is-group',
        isPartial && 'is-partial',
        isBackground(chip) && 'is-background',
        machine !== null && entryOf(view.machines, machine)?.power !== 'running' && 'is-halted',
        isTwice && 'is-twice',
        !managed && 'is-unmanaged',
        id === selectedResource && 'is-selected',
      )}
      style={
        {
          ...(!isMember && row?.pills.get(chip.key)),
          ...(isPartial && { '--share': `${100 * chip.runningShare}%` }),
        } as CSSProperties
      }
      data-detail={row ? undefined : detail}
      data-counted={chip.label}
      data-slide={isMember ? undefined : chip.key}
      data-place={machine ?? ''}
    >
      <Control
        className="chip"
        data-resource={id}
        data-machine={machine ?? ''}
        data-state={state}
        aria-label={step && scene.isDetailed ? `${step.order} ${label}` : label}
        title={actions.selectResource ? `${label}\n${t.askWhy}` : label}
        onClick={actions.selectResource && (() => actions.selectResource?.(id))}
      >
        <span className="chip-name">
          {hasWarning ? (
            <Glyph name="warning" />
          ) : step && scene.isDetailed ? (
            <StepNumber step={step} />
          ) : resource.isFenceDevice && state === 'started' ? (
            <Glyph name={isSbdDevice(resource) ? 'envelope' : 'bolt'} />
          ) : (
            (scene.isDetailed || state !== 'started') && <ResourceMark state={state} />
          )}
          {isGuestResource(resource) && !isTwice && state === 'started' && <Glyph name="screen" />}
          {chipLabel(chip, scene, layout)}
        </span>
        {note.length > 0 && (scene.isDetailed || !managed) && (
          <span className="chip-state" data-detail={DETAIL.resourceState}>
            {note.join(', ')}
          </span>
        )}
        {(scene.isDetailed || !(layout.isRow || scene.hasStacks)) &&
          address !== null &&
          machine !== null &&
          !isMember &&
          note.length === 0 &&
          !resource.isFenceDevice && (
            <span className="chip-address" data-detail={DETAIL.address}>
              {address}
            </span>
          )}
      </Control>
      {isOpen && members.map((member) => <ResourceChip key={member.resource.id} chip={member} isMember />)}
    </div>
  );
}
