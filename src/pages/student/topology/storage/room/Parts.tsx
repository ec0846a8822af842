import { type CSSProperties, type KeyboardEvent, useMemo, useState } from 'react';
import type { PublicView } from '../../../../../engine/view';
import { entryOf } from '../../../../../kernel/records';
import type { StackLayer } from '../../../../../views/storage/storage-view';
import { useMessages } from '../../../../messages';
import { Control } from '../../Control';
import { classes, useDrawing } from '../../drawing';
import { Glyph } from '../../Glyph';
import { roundedPath } from '../../layout/geometry';
import { factsOf } from '../facts/facts';
import { factMessages } from '../facts/messages';
import type { Part } from '../layout/parts';
import { isUser } from '../scene/layer-kinds';
import { labelOf } from './labels';

/** A narrower partition has no room for its number. */
const NUMBERED_FROM = 20;
const STEPS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };
const ENDS: Readonly<Record<string, number>> = { Home: 0, End: -1 };

/** What has failed, what doesn't answer and what another machine owns each look different from what is only inactive. */
function layerLook({ machines }: PublicView, { machine, state, obstacle }: StackLayer): string {
  // A frozen machine keeps its mounts, but does nothing with them.
  if (state === 'used' && entryOf(machines, machine)?.power === 'paused') return 'present';
  if (state !== 'unusable' || obstacle === 'inactive' || obstacle === 'secondary') return state;
  if (obstacle === 'foreign') return 'barred';

  return obstacle === 'blocked' ? 'waiting' : 'failed';
}

function lookOf(view: PublicView, part: Part): string | undefined {
  const { storage } = view;

  switch (part.kind) {
    case 'layer': {
      const { kind, machine, region } = part.layer;
      const isAwaited = storage.locks.some((lock) => !lock.file && lock.holder === machine && lock.volume === region);
      return kind === 'mount' && isAwaited ? 'held' : layerLook(view, part.layer);
    }
    case 'volume': {
      const users = storage.layers.filter(
        (layer) => isUser(layer) && layer.region === part.volume.id && layer.disks.includes(part.disk),
      );
      return users.some((layer) => layerLook(view, layer) === 'used') ? 'used' : 'present';
    }
    case 'area':
      return classes(part.area.partition !== undefined && 'partition', part.area.group && 'group');
    case 'door':
      return part.isSpare ? 'unusable' : 'present';
    case 'key':
      return part.isRegistered ? 'present' : 'unusable';
    case 'file':
      return part.isLocked ? 'locked' : 'present';
    default:
      return undefined;
  }
}

/** A part may show a shorter name than its facts have, and voice control needs that one. */
function spokenName(label: string, part: Part, all: readonly Part[]): string {
  if (['session', 'lun', 'key', 'lock'].includes(part.kind)) return label;

  const shown = labelOf(part, all);
  return !shown || label.split(/:? /).includes(shown) ? label : `${label} (${shown})`;
}

function Content({ part, all }: { part: Part; all: readonly Part[] }) {
  const label = labelOf(part, all);
  const name = label && <span>{label}</span>;

  switch (part.kind) {
    case 'layer':
      return (
        name && (
          <>
            {name}
            {Boolean(part.layer.files?.length) && <i className="served-files" />}
          </>
        )
      );
    case 'session':
      return (
        <svg className="wires" viewBox={`${part.box.left} ${part.box.top} 1 1`} aria-hidden="true">
          <path d={roundedPath(part.route)} />
        </svg>
      );
    case 'target':
      return (
        <>
          <Glyph name="target" /> {name}
        </>
      );
    case 'lun':
      return part.lun;
    case 'area': {
      const { group, volumes, partition } = part.area;
      if (group) return name;
      return volumes.length === 0 && part.box.width >= NUMBERED_FROM && partition;
    }
    case 'key':
      return part.isRegistered && <Glyph name="key" />;
    case 'lock':
      return <Glyph name="lock" />;
    default:
      return name;
  }
}

/** The arrow keys lead from part to part, so that together they are one stop of the Tab key. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const buttons = [...event.currentTarget.querySelectorAll('button')];
  const at = buttons.indexOf(event.target as HTMLButtonElement);
  const step = entryOf(STEPS, event.key);
  const next = step ? (at + step) % buttons.length : entryOf(ENDS, event.key);
  if (next === undefined) return;

  event.preventDefault();
  buttons.at(next)?.focus();
}

/** Everything in the picture of storage that has facts. */
export function Parts({ parts }: { parts: readonly Part[] }) {
  const t = useMessages(factMessages);
  const { view, actions, selectedPart } = useDrawing();
  const all = useMemo(() => factsOf(view, t), [view, t]);
  const [focused, setFocused] = useState<string>();

  const { selectPart } = actions;
  const selected = all.get(selectedPart ?? '');
  const isLayerSelected = view.storage.layers.some(({ id }) => id === selectedPart);
  // Two nodes that present one initiator name each have that ACL's door.
  const shown = parts.flatMap((part, at) => {
    const facts = all.get(part.id);
    const repeats = parts.slice(0, at).filter(({ id }) => id === part.id).length;
    return facts ? { part, facts, key: `${part.id} ${repeats}` } : [];
  });
  const entry = shown.find(({ key }) => key === focused) ?? shown[0];
  if (!entry) return null;

  return (
    // biome-ignore lint/a11y/useAriaPropsSupportedByRole lint/a11y/noStaticElementInteractions: it always has a role
    <div className="storage-parts" role={selectPart ? 'toolbar' : 'group'} aria-label={t.storage} onKeyDown={moveFocus}>
      {shown.map(({ part, facts, key }) => {
        const label = `${facts.title}: ${facts.sentences.join(' ')}`;
        // A layer points to its place on the disk, and that place to the layers.
        const isOpposite = (part.kind === 'layer') !== isLayerSelected;
        const isRelated = isOpposite && selected?.region !== undefined && selected.region === facts.region;
        const filled = part.kind === 'volume' && { '--filled': `${Math.round(100 * part.volume.filled)}%` };
        return (
          <Control
            key={key}
            className={classes('part', facts === selected ? 'is-selected' : isRelated && 'is-related')}
            style={{ ...part.box, ...filled } as CSSProperties}
            data-part={part.kind}
            data-layer={part.kind === 'layer' ? part.layer.kind : undefined}
            data-look={lookOf(view, part)}
            aria-label={spokenName(label, part, parts)}
            title={label}
            tabIndex={selectPart && (key === entry.key ? 0 : -1)}
            onFocus={() => setFocused(key)}
            onClick={selectPart && (() => selectPart(part.id, facts.disk))}
          >
            <Content part={part} all={parts} />
          </Control>
        );
      })}
    </div>
  );
}
