/** What can be wrong with the given files, as data and in words. */

import type { Translated } from '../text/translated';
import {
  CIB_BYTES_MAX,
  DEPTH_MAX,
  EXPANSION_MAX,
  GIVEN_BYTES_MAX,
  INPUTS_MAX,
  LOG_LINES_MAX,
  MEGABYTE,
  UNPACKED_BYTES_MAX,
} from './limits';

const [GIVEN, UNPACKED, CIB] = [GIVEN_BYTES_MAX, UNPACKED_BYTES_MAX, CIB_BYTES_MAX].map((bytes) => bytes / MEGABYTE);

const REFUSALS = {
  'too-large': () => ({
    en: `The files are larger than the limit of ${GIVEN} MB. Make a report of a shorter time span (--from and --to), or open fewer logs.`,
    ko: `파일이 한도인 ${GIVEN} MB보다 큽니다. 기간을 줄여서(--from, --to) 보고서를 다시 만들거나 로그를 줄여서 여십시오.`,
  }),
  'log-too-large': (file: string) => ({
    en: `${file} is larger than the limit of ${UNPACKED} MB for a log. Cut out the hours around the incident, and open those.`,
    ko: `${file}: 로그의 한도인 ${UNPACKED} MB보다 큽니다. 장애 전후의 몇 시간만 잘라서 여십시오.`,
  }),
  'expands-too-much': (file: string) => ({
    en: `${file} unpacks to more than the limit of ${UNPACKED} MB, or to more than ${EXPANSION_MAX} times its size. Make a report of a shorter time span (--from and --to).`,
    ko: `${file}: 압축을 풀면 한도인 ${UNPACKED} MB 또는 원래 크기의 ${EXPANSION_MAX}배를 넘습니다. 기간을 줄여서(--from, --to) 보고서를 다시 만드십시오.`,
  }),
  'too-deep': (file: string) => ({
    en: `${file} is packed more than ${DEPTH_MAX} levels deep.`,
    ko: `${file}: 압축이 ${DEPTH_MAX}겹을 넘습니다.`,
  }),
  'cib-too-large': (file: string) => ({
    en: `${file} is larger than the limit of ${CIB} MB for one CIB.`,
    ko: `${file}: CIB 하나의 한도인 ${CIB} MB보다 큽니다.`,
  }),
  damaged: (file: string) => ({
    en: `${file} is damaged, incomplete or encrypted. Copy it from the cluster again.`,
    ko: `${file}: 파일이 손상되었거나, 잘렸거나, 암호화되어 있습니다. 클러스터에서 다시 복사하십시오.`,
  }),
  compression: (file: string, format: string) => ({
    en: `${file} is compressed with ${format}, which Quorate does not read. Unpack it, and open the result or pack it again with bzip2, gzip, xz or zip.`,
    ko: `${file}: ${format} 압축은 읽지 못합니다. 압축을 푼 파일을 열거나 bzip2, gzip, xz, zip으로 다시 압축하십시오.`,
  }),
  'bad-xml': (file: string, problem: string) => ({
    en: `${file} is not well-formed XML (${problem}).`,
    ko: `${file}: 올바른 XML이 아닙니다(${problem}).`,
  }),
  'no-cib': (file: string) => ({
    en: `No CIB or scheduler input was found in ${file}. It has no log of Pacemaker or corosync in a known format either. Open a cib.xml, a pe-input-N.bz2, a log, or the archive of "pcs cluster report".`,
    ko: `${file}: CIB나 스케줄러 입력이 없고, 읽을 수 있는 형식의 Pacemaker나 corosync 로그도 없습니다. cib.xml, pe-input-N.bz2, 로그 또는 "pcs cluster report"의 압축 파일을 여십시오.`,
  }),
  'only-logs': (file: string) => ({
    en: `No CIB or scheduler input was found in ${file}. Run "pcs cluster cib > cib.xml" on a node, and open that file.`,
    ko: `${file}: CIB나 스케줄러 입력이 없습니다. 노드에서 "pcs cluster cib > cib.xml"을 실행하고 그 파일을 여십시오.`,
  }),
  'status-text': (file: string) => ({
    en: `${file} has a status, but no configuration to copy. Add the output of "pcs config", "crm configure show" or "pcs cluster cib".`,
    ko: `${file}: 상태만 있고 복사할 구성이 없습니다. "pcs config", "crm configure show" 또는 "pcs cluster cib"의 출력을 추가하십시오.`,
  }),
  'unreadable-text': (_: string, places: string) => ({
    en: `No state and no resource could be read from these lines: ${places}. Paste the whole output of "pcs status", "pcs config", "crm configure show" or "pcs cluster cib".`,
    ko: `다음 줄에서 상태나 리소스를 읽지 못했습니다: ${places}. "pcs status", "pcs config", "crm configure show" 또는 "pcs cluster cib"의 출력 전체를 붙여 넣으십시오.`,
  }),
  'bad-conf': (file: string) => ({
    en: `${file} is not a valid corosync.conf.`,
    ko: `${file}: 올바른 corosync.conf가 아닙니다.`,
  }),
  internal: (file: string, problem: string) => ({
    en: `Quorate's scheduler could not process ${file} (internal error: ${problem}).`,
    ko: `${file}: Quorate의 스케줄러가 처리하지 못했습니다(내부 오류: ${problem}).`,
  }),
};

/** A file can't be read. One file among readable ones is skipped with a notice instead. */
export class IncidentError extends Error {
  readonly text: Translated;

  constructor(
    readonly kind: keyof typeof REFUSALS,
    readonly file = '',
    detail = '',
  ) {
    const text = REFUSALS[kind](printable(file), printable(detail));
    super(text.en);
    this.text = text;
  }
}

/** Throws IncidentError. Called before the files are read into memory. */
export function checkGivenSize(sizes: readonly number[]): void {
  if (sizes.reduce((sum, size) => sum + size, 0) > GIVEN_BYTES_MAX) throw new IncidentError('too-large');
}

/** Control characters and marks that reorder text become visible escapes, so that a file cannot steer a terminal. */
export const printable = (text: string): string =>
  text.replace(/[\0-\x08\n-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]/g, (character) => {
    const code = character.charCodeAt(0).toString(16);
    return code.length > 2 ? `\\u${code}` : `\\x${code.padStart(2, '0')}`;
  });

const NOTICES = {
  newer: (version: string) => ({
    en: `These files are from a newer Pacemaker (${version}). Quorate decides as 2.1.5 does, so a decision may differ from the real one; the logs show what was really decided.`,
    ko: `더 새로운 Pacemaker(${version})의 파일입니다. Quorate는 2.1.5처럼 결정하므로 실제 결정과 다를 수 있습니다. 실제 결정은 로그에서 확인하십시오.`,
  }),
  'no-status': (file: string) => ({
    en: `${file} has no status. It is shown as if all nodes had just joined. "pcs cluster cib" prints a CIB with its status.`,
    ko: `${file} 파일에는 상태 정보가 없어서 모든 노드가 방금 합류한 것으로 보고 표시합니다. 상태가 담긴 CIB는 "pcs cluster cib"로 얻을 수 있습니다.`,
  }),
  undated: (file: string) => ({
    en: `${file} has no execution date, so the scheduler ran at the latest time that it records.`,
    ko: `${file} 파일에는 실행 시각이 없어서, 파일에 기록된 마지막 시각을 기준으로 스케줄러를 실행했습니다.`,
  }),
  'no-logs': () => ({
    en: 'There are no logs. What happened after a decision is inferred from the inputs that follow it. Open a report, or pacemaker.log together with the inputs, to see more.',
    ko: '로그가 없습니다. 결정 뒤에 일어난 일은 다음 입력에서 추정했습니다. 보고서를 열거나 입력과 함께 pacemaker.log를 열면 더 많이 알 수 있습니다.',
  }),
  'logs-missing': (nodes: string) => ({
    en: `There are no logs of ${nodes}.`,
    ko: `${nodes} 노드의 로그가 없습니다.`,
  }),
  'log-gaps': (spans: string) => ({
    en: `The logs skip some of the scheduler's transitions, so lines are missing: ${spans}. More may have happened then.`,
    ko: `로그에서 스케줄러의 트랜지션 번호가 건너뛰므로 빠진 줄이 있습니다: ${spans}. 그 사이에 다른 일이 더 있었을 수 있습니다.`,
  }),
  'inputs-missing': (count: string) => ({
    en: `Scheduler inputs that the logs name but the files lack: ${count}. Their decisions are taken from the logs, without reasons.`,
    ko: `로그에 나오는 스케줄러 입력 ${count}개가 파일에 없습니다. 그 결정은 이유 없이 로그에서 가져왔습니다.`,
  }),
  'decisions-differ': (inputs: string) => ({
    en: `For ${inputs} the logs show actions that Quorate's scheduler does not derive, for example because a blanked password had changed. The story includes them.`,
    ko: `${inputs}: Quorate의 스케줄러가 도출하지 못한 동작이 로그에 있습니다. 가려진 암호가 바뀐 경우 등에 그렇습니다. 그 동작도 경과에 넣었습니다.`,
  }),
  'zone-unknown': () => ({
    en: 'The logs name no time zone and share no event with the inputs. They are read as UTC, and may be shifted by hours.',
    ko: '로그에 시간대가 없고 입력과 맞춰 볼 이벤트도 없습니다. UTC로 읽었으므로 몇 시간 어긋날 수 있습니다.',
  }),
  'zone-unstated': () => ({
    en: 'The logs name no time zone. Times are shown as the logs have them, and called UTC.',
    ko: '로그에 시간대가 없습니다. 시각은 로그에 적힌 그대로이며 UTC로 표기합니다.',
  }),
  'year-unknown': () => ({
    en: 'The logs name no year. It was guessed from the date of the files, or from today’s for pasted text.',
    ko: '로그에 연도가 없어서 파일의 날짜(붙여 넣은 글은 오늘 날짜)로 추정했습니다.',
  }),
  untimed: (files: string) => ({
    en: `Quorate could read no times in ${files}, so it tells those lines in order and infers no cause or duration from them. "journalctl -o short-iso-precise" prints them with times.`,
    ko: `${files}에서 시각을 읽을 수 없어 각 줄을 순서대로만 설명하고, 원인이나 걸린 시간은 추정하지 않습니다. "journalctl -o short-iso-precise"로 시각과 함께 출력할 수 있습니다.`,
  }),
  uptime: () => ({
    en: 'The logs count seconds since boot. Durations hold, but the dates and times of day mean nothing.',
    ko: '로그의 시각이 부팅 후 경과 시간입니다. 걸린 시간은 맞지만 날짜와 시각은 의미가 없습니다.',
  }),
  'clocks-differ': (offsets: string) => ({
    en: `The nodes' clocks differ (${offsets}). Their times were corrected by events that several nodes logged.`,
    ko: `노드의 시계가 서로 다릅니다(${offsets}). 여러 노드가 함께 기록한 이벤트를 기준으로 시각을 보정했습니다.`,
  }),
  'no-inputs': () => ({
    en: 'There is no CIB or scheduler input, so the configuration is unknown, and so is any resource that these files do not mention. "pcs cluster report" collects both.',
    ko: 'CIB나 스케줄러 입력이 없어서 구성을 알 수 없고, 이 파일에 나오지 않는 리소스도 알 수 없습니다. "pcs cluster report"로 함께 수집할 수 있습니다.',
  }),
  invalid: (problem: string) => ({
    en: `Pacemaker would refuse this CIB as not valid (${problem}). It may have been edited. What the scheduler would do with it is not shown.`,
    ko: `Pacemaker가 유효하지 않다고 거부할 CIB입니다(${problem}). 편집된 파일일 수 있습니다. 스케줄러가 하게 될 일은 표시하지 않습니다.`,
  }),
  'not-understood': (files: string) => ({
    en: `Not understood, and left out: ${files}.`,
    ko: `이해하지 못해서 제외한 파일: ${files}.`,
  }),
  empty: (files: string) => ({
    en: `Empty, and left out: ${files}.`,
    ko: `비어 있어서 제외한 파일: ${files}.`,
  }),
  'binary-journals': (files: string) => ({
    en: `Binary journals are not read: ${files}. "journalctl --file FILE -o short-iso-precise" prints one as text.`,
    ko: `바이너리 저널은 읽지 않습니다: ${files}. "journalctl --file FILE -o short-iso-precise" 명령으로 텍스트로 바꿀 수 있습니다.`,
  }),
  'inputs-cut': () => ({
    en: `Only the newest ${INPUTS_MAX} scheduler inputs were read.`,
    ko: `스케줄러 입력은 최근 ${INPUTS_MAX}개만 읽었습니다.`,
  }),
  'logs-cut': () => ({
    en: `The logs have more than ${LOG_LINES_MAX} lines. Only the end of each long log was read.`,
    ko: `로그가 ${LOG_LINES_MAX}줄을 넘어서 긴 로그는 끝부분만 읽었습니다.`,
  }),
};

/** Something that the reader should know before trusting the story. */
export interface Notice {
  readonly kind: keyof typeof NOTICES | 'skipped' | 'coverage' | 'pasted';
  readonly text: Translated;
}

export const notice = (kind: keyof typeof NOTICES, about = ''): Notice => ({
  kind,
  text: NOTICES[kind](printable(about)),
});

export const skipped = ({ text }: IncidentError): Notice => ({
  kind: 'skipped',
  text: { en: `Skipped: ${text.en}`, ko: `건너뛴 파일이 있습니다. ${text.ko}` },
});
