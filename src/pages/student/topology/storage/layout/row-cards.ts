/** The inside of a machine's row: its name, a line for each service with its mount and its clients, and its stack. */
import type { PublicView } from '../../../../../engine/view';
import type { StackLayer } from '../../../../../views/storage/storage-view';
import type { PlacedClient, Unit } from '../../layout/arrangement';
import { type Box, rightOf } from '../../layout/geometry';
import { nameWidth, roomForName } from '../../layout/name-width';
import type { Client } from '../../scene/clients';
import type { Equipment } from '../../scene/equipment';
import { isBackground } from '../../scene/services';
import { isUsedBy, rowOf, type Service } from '../scene/rows';
import type { StorageScene } from '../scene/scene';
import type { Part } from './parts';
import { cellAt, cellWidth, LINE_GAP, sideStackOf } from './side-stack';
import { NO_PANEL } from './sky';
import { PADLOCK, withLocks } from './stacks';

export const LINE = 27;
export const SMALL_PERSON = 20;
const BORDER = 2;
const INSET = 8;
const GAP = 4;
/** What stands before and after a machine's name. */
const NAME_FRAME = 32;
/** The least that a pill has beside its name. It holds the mark of any state, so that no state changes its width. */
const PILL_FRAME = 27;
/** Holds the word for an unmanaged service. */
const UNMANAGED_WIDTH = 96;

export interface RowCard {
  readonly lines: number;
  place(box: Box): { unit: Unit; parts: Part[]; clients: PlacedClient[] };
}

/** A service's place, from its card's left edge and its first line. */
interface Slot extends Service {
  readonly line: number;
  readonly left: number;
  /** Of its pill. */
  readonly width: number;
}

/** A mount of a cluster file system has room for its padlock, whether or not it holds a lock now. */
function layerWidth({ storage }: PublicView, layer: StackLayer): number {
  const volumes = storage.disks.flatMap(({ areas }) => areas.flatMap((area) => area.volumes));
  const hasLocks = layer.kind === 'mount' && volumes.some(({ id, files }) => files && id === layer.region);
  return cellWidth(layer) + (hasLocks ? PADLOCK.small : 0);
}

/** A group's open members, and the word for an unmanaged service, each take a line. */
const linesOf = ({ chip }: Service) => 1 + chip.members.length + Number(!chip.managed);

const pillOf = ({ chip }: Service) =>
  Math.max(
    ...[chip, ...chip.members].map(({ label }) => nameWidth(label, 650) + PILL_FRAME),
    chip.managed ? 0 : UNMANAGED_WIDTH,
  );

/** Each service begins a line. Only those that run everywhere, and have nothing beside them, share one. */
function slotsOf(services: readonly Service[], start: Pick<Slot, 'line' | 'left'>, right: number): Slot[] {
  const shares = (each: Service) => isBackground(each.chip) && !each.mount && linesOf(each) === 1;
  const slots: Slot[] = [];

  for (const service of services) {
    const last = slots.at(-1);
    const width = Math.min(pillOf(service), right - start.left);
    const next = last ? last.left + last.width + GAP : start.left;
    const joins = last && shares(last) && shares(service) && next + width <= right;
    const line = last ? last.line + (joins ? 0 : linesOf(last)) : start.line;
    slots.push({ ...service, width, line, left: joins ? next : start.left });
  }
  return slots;
}

export function rowCardOf(
  view: PublicView,
  storage: StorageScene,
  node: Equipment,
  clients: readonly Client[],
  width: number,
): RowCard {
  const own = clients.filter(({ targets }) => targets.includes(node.key));
  const right = width - (own.length > 0 ? SMALL_PERSON + GAP + BORDER : INSET);
  const widthOf = (service: Service) => pillOf(service) + (service.mount ? GAP + layerWidth(view, service.mount) : 0);
  const { services, layers, hasNote } = rowOf(view, storage, node, (service) => INSET + widthOf(service) <= right);

  const nameEnd = NAME_FRAME + Math.max(...storage.nodes.map(({ key }) => roomForName(key, 700, 16)));
  const isBesideName = services.every((service) => nameEnd + widthOf(service) <= right);
  const indent = isBesideName ? nameEnd : INSET;
  const slots = slotsOf(services, { line: Number(!isBesideName), left: indent }, right);
  const last = slots.at(-1);
  const noteLine = last ? last.line + linesOf(last) : 0;

  const stack = sideStackOf(layers, width - 2 * INSET, (layer) => layerWidth(view, layer));
  const taken = last ? last.left + widthOf(last) + 3 * GAP : nameEnd;
  const sharesLine = !hasNote && own.length === 0 && taken + stack.width + INSET <= width;
  const textLines = Math.max(1, noteLine + Number(hasNote));
  const stackLine = textLines - Number(sharesLine);
  const lines = Math.max(textLines, stackLine + stack.lines);

  const place = (box: Box) => {
    const nameTop = Math.floor((box.height - lines * LINE + LINE_GAP) / 2) - BORDER;
    const topOf = (line: number) => box.top + BORDER + nameTop + line * LINE;

    const pills = slots.map((slot): [string, Box] => [
      slot.chip.key,
      {
        left: slot.left - BORDER,
        top: nameTop + slot.line * LINE,
        width: slot.width,
        height: linesOf(slot) * LINE - LINE_GAP,
      },
    ]);
    const mounts = slots.flatMap(({ mount, line, left, width }) =>
      mount
        ? cellAt(mount, {
            left: box.left + left + width + GAP,
            top: topOf(line),
            width: layerWidth(view, mount),
            height: LINE,
          })
        : [],
    );
    const left = rightOf(box) - INSET - stack.width;
    const cells = stack.place({ left, top: topOf(stackLine), width: stack.width, height: stack.lines * LINE }, LINE);

    const locks = view.storage.locks.filter(({ holder }) => holder === node.key);
    const corner = { left: rightOf(box) - 3 * LINE, top: topOf(0), width: LINE, height: LINE };
    const people = own.map((client) => {
      const { line = 0 } = slots.find(({ chip }) => isUsedBy(view, chip, client)) ?? {};
      return personAt(client, node.key, box.left + right + BORDER, topOf(line) + 1);
    });

    const padding = {
      paddingTop: nameTop + noteLine * LINE,
      paddingLeft: indent - BORDER,
      paddingBottom: stack.lines > 0 ? (lines - Math.max(noteLine, stackLine)) * LINE : 0,
    };
    return {
      unit: { ...node, ...NO_PANEL, box, padding, row: { nameTop, pills: new Map(pills) } },
      parts: withLocks([...mounts, ...cells], locks, corner),
      clients: people,
    };
  };
  return { lines, place };
}

export function personAt(client: Client, place: string, left: number, top: number): PlacedClient {
  const box = { left, top, width: SMALL_PERSON, height: SMALL_PERSON };
  return { ...client, key: `${client.key} ${place}`, box, caption: box, isBesideService: true };
}
