import { type CSSProperties, type KeyboardEvent, useMemo, useState } from 'react';
import type { PublicView } from '../../../../../engine/view';
import { entryOf } from '../../../../../kernel/records';
import { shortened, textWidth } from '../../../../../text/width';
import { useMessages } from '../../../../messages';
import { Control } from '../../Control';
import { classes, useDrawing } from '../../drawing';
import { Glyph } from '../../Glyph';
import { roundedPath } from '../../layout/geometry';
import { factsOf } from '../facts/facts';
import { factMessages } from '../facts/messages';
import { shortIqn } from '../layout/doors';
import type { Part } from '../layout/parts';
import { isUser } from '../scene/stacks';

const STEPS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };
const ENDS: Readonly<Record<string, number>> = { Home: 0, End: -1 };
/** A narrower volume has no room for its name. */
const NAMED_FROM = 40;
const FONT_SIZE = 14;

function lookOf({ storage }: PublicView, part: Part): string | undefined {
  switch (part.kind) {
    case 'layer': {
      const { kind, machine, region, state } = part.layer;
      const isAwaited = storage.locks.some((lock) => !lock.file && lock.holder === machine && lock.volume === region);
      return kind === 'mount' && isAwaited ? 'held' : state;
    }
    case 'volume': {
      const users = storage.layers.filter(
        (layer) => isUser(layer) && layer.region === part.volume.id && layer.disks.includes(part.disk),
      );
      return users.some(({ state }) => state === 'used') ? 'used' : 'present';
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

/** A path that is too long loses whole directories first. */
function briefPath(path: string, width: number): string {
  const names = path.split('/');
  const tails = names.slice(2).map((_, at) => `…/${names.slice(at + 2).join('/')}`);
  return [path, ...tails].find((each) => textWidth(each, FONT_SIZE) <= width) ?? names.at(-1) ?? path;
}

function Content({ part }: { part: Part }) {
  // The font is a little narrower than its estimate, which leaves room for the border.
  const name = (text: string, margin = 0, keeps?: 'end') => (
    <span>{shortened(text, part.box.width - margin, FONT_SIZE, keeps)}</span>
  );

  switch (part.kind) {
    case 'layer':
      // The end of a path or of a volume's name tells more than its start.
      return part.isLabelled && name(briefPath(part.layer.name, part.box.width - 2), 2, 'end');
    case 'session':
      return (
        <svg className="wires" viewBox={`${part.box.left} ${part.box.top} 1 1`} aria-hidden="true">
          <path d={roundedPath(part.route)} />
        </svg>
      );
    case 'target':
      return (
        <>
          <Glyph name="target" /> {name(shortIqn(part.target.name), 24)}
        </>
      );
    case 'door':
      return name(part.label, 6);
    case 'lun':
      return part.lun;
    case 'area': {
      const { group, volumes, partition } = part.area;
      if (group) return part.box.width >= NAMED_FROM && name(group.name || 'PV', 18);
      return volumes.length === 0 && part.box.width >= NAMED_FROM / 2 && partition;
    }
    case 'volume':
      return (
        part.box.width >= NAMED_FROM && name([part.volume.name, part.volume.content].filter(Boolean).join(' · '), 8)
      );
    case 'file':
      return name(part.name, 6);
    case 'owner':
      return name(part.name, 20);
    case 'key':
      return part.isRegistered && <Glyph name="key" />;
    case 'lock':
      return <Glyph name="lock" />;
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
            data-look={lookOf(view, part)}
            aria-label={label}
            title={label}
            tabIndex={selectPart && (key === entry.key ? 0 : -1)}
            onFocus={() => setFocused(key)}
            onClick={selectPart && (() => selectPart(part.id, facts.disk))}
          >
            <Content part={part} />
          </Control>
        );
      })}
    </div>
  );
}
