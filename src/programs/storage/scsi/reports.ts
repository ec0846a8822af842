import { isOfAll, RESERVATION_TYPES } from '../../../servers/lio/reservations';
import type { Reservations } from '../../../world/lio';

const generation = (state: Reservations) => `  PR generation=0x${state.generation.toString(16)}`;
const scope = ({ type = 0 }: Reservations) => `scope: LU_SCOPE,  type: ${RESERVATION_TYPES[type]}`;

function keys(state: Reservations): string[] {
  const { length } = state.registrations;
  if (length === 0) return [`${generation(state)}, there are NO registered reservation keys`];
  return [
    `${generation(state)}, ${length} registered reservation ${length === 1 ? 'key follows' : 'keys follow'}:`,
    ...state.registrations.map(({ key }) => `    0x${key}`),
  ];
}

function reservation(state: Reservations): string[] {
  const held = state.registrations.find(({ holder }) => holder);
  if (!held) return [`${generation(state)}, there is NO reservation held`];
  return [
    `${generation(state)}, Reservation follows:`,
    `    Key=0x${isOfAll(state) ? 0 : held.key}`,
    `    ${scope(state)}`,
  ];
}

function fullStatus(state: Reservations): string[] {
  const descriptors = state.registrations.flatMap(({ key, holder, initiator, isid, tag }) => [
    `    Key=0x${key}`,
    '      All target ports bit clear',
    `      Relative port address: 0x${tag.toString(16)}`,
    holder || isOfAll(state) ? `      << Reservation holder >>\n      ${scope(state)}` : '      not reservation holder',
    '      Transport Id of initiator:',
    `        iSCSI world wide unique port id: ${initiator},i,0x${isid}`,
  ]);
  return [generation(state), descriptors.join('\n') || '  No full status descriptors'];
}

const capabilities = ({ persistent }: Reservations) => [
  'Report capabilities response:',
  '  Replace Lost Reservation Capable(RLR_C): 0',
  '  Compatible Reservation Handling(CRH): 1',
  '  Specify Initiator Ports Capable(SIP_C): 1',
  '  All Target Ports Capable(ATP_C): 1',
  '  Persist Through Power Loss Capable(PTPL_C): 1',
  '  Type Mask Valid(TMV): 1',
  '  Allow Commands: 1',
  `  Persist Through Power Loss Active(PTPL_A): ${persistent ? 1 : 0}`,
  '    Support indicated in Type mask:',
  ...[7, 6, 5, 3, 1, 8].map((type) => `      ${RESERVATION_TYPES[type]}: 1`),
];

/** The answers to PERSISTENT RESERVE IN, by sg_persist's options. */
export const REPORTS: Readonly<Record<string, (state: Reservations) => string[]>> = {
  'read-keys': keys,
  'read-reservation': reservation,
  'read-full-status': fullStatus,
  'report-capabilities': capabilities,
};
