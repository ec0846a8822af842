import type { CSSProperties } from 'react';
import { entryOf } from '../../../kernel/records';
import { shortened } from '../../../text/width';
import { useMessages } from '../../messages';
import { isActiveTwice, isPromotedTwice } from '../../shared/state/health';
import { Control } from './Control';
import { type Chip, isHelper, isPinned, plainId } from './chips';
import { classes, useDrawing } from './drawing';
import { Glyph } from './Glyph';
import { type Layout, unitOf } from './layout/layout';
import { mechanismMessages } from './mechanism/messages';
import { StepNumber } from './mechanism/Steps';
import { topologyMessages } from './messages';
import { ResourceMark } from './ResourceMark';
import { DETAIL } from './room/detail';
import { isSbdDevice } from './sbd/fencing';
import { isBackground } from './scene/services';
import { isGuestResource } from './services/guests';

function detailOf(chip: Chip, isMember: boolean, isFirst: boolean, selected: string | null): number {
  if (isPinned(chip, selected)) return DETAIL.trouble;
  if (chip.isNamed) return DETAIL.namedResource;
  if (isMember) return DETAIL.groupMember;
  if (isHelper(chip)) return DETAIL.helper;
  return isFirst ? DETAIL.trouble : DETAIL.resource;
}

/** Beside a stack, a chip has one line. It shares that with its mark, and with the count of hidden chips. */
function briefLabel({ label, machine, state }: Chip, layout: Layout): string {
  const width = unitOf(layout, machine)?.box.width;
  return width ? shortened(label.replace(/-clone$/, ''), width - (state === 'started' ? 48 : 62), 14) : label;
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
  const { view, scene, layout, actions, selectedResource } = useDrawing();
  const { resource, state, machine, managed, members } = chip;
  const { id, address, lacksTicket } = resource;
  const isRival = state === 'promoted' && isPromotedTwice(resource);
  const isTwice = isRival || (machine !== null && isActiveTwice(view, resource));
  const isPartial = state === 'started' && chip.runningShare < 1;
  const isPlain = state === 'started' || state === 'stopped' || isMember;
  const note = [
    !isPlain && !isRival && t.state[state],
    chip.isUnnoticed && !isMember && believedRunning,
    isTwice && !isMember && (isRival ? t.promotedTwice : t.twice),
    !managed && !isMember && t.unmanaged,
    machine === null && state === 'stopped' && lacksTicket && t.noTicket,
  ].filter(Boolean);
  const isOpen = state !== 'lost' && (!isHelper(chip) || isPinned(chip, selectedResource));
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
      style={isPartial ? ({ '--share': `${100 * chip.runningShare}%` } as CSSProperties) : undefined}
      data-detail={isTwice && !isMember ? DETAIL.trouble : detailOf(chip, isMember, isFirst, selectedResource)}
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
          {step && scene.isDetailed ? (
            <StepNumber step={step} />
          ) : resource.isFenceDevice && state === 'started' ? (
            <Glyph name={isSbdDevice(resource) ? 'envelope' : 'bolt'} />
          ) : (
            (scene.isDetailed || state !== 'started') && <ResourceMark state={state} />
          )}
          {isTwice && !isRival && !scene.isDetailed && <Glyph name="warning" />}
          {isGuestResource(resource) && !isTwice && state === 'started' && <Glyph name="screen" />}
          {scene.hasStacks ? briefLabel(chip, layout) : chip.label}
        </span>
        {note.length > 0 && (scene.isDetailed || !managed) && (
          <span className="chip-state" data-detail={DETAIL.resourceState}>
            {note.join(', ')}
          </span>
        )}
        {(scene.isDetailed || !layout.isRow) &&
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
