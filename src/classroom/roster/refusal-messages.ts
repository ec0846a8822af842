import { TEXT_MAX } from '../../engine/class/code-text';
import type { Refusal, RefusalReason } from '../../engine/class/refusal';
import type { Catalog, Language, Translated } from '../../text/translated';

const en = {
  unreadable: 'It can’t be read: it is another kind of file, or was cut off or damaged',
  'too-large': `It is larger than the limit of ${TEXT_MAX / 1e6} MB for a result`,
  backup: 'It is a backup, not a result. Ask the student to open it and choose Hand in',
  release: 'It needs a newer release of Quorate',
  'other-lab': 'It is a result of another lab',
  'altered-lab': 'It was made for another revision of the lab, and claims goals that it doesn’t meet in this one',
  start: 'The run doesn’t begin at the lab’s own start, but in a world from a file or a lecture',
  shared: 'The run was opened from a link, so it may be somebody else’s work',
  locked: 'The work was done with an aid that the lab locks',
  tools: 'The work was done with other versions of pcs and Pacemaker than the lab prescribes',
  patch: 'The log changes a machine without any input',
  log: 'The log can’t be played to its end',
  verdicts: 'It claims verdicts that the replay doesn’t give',
  edited: 'Its name, date or log was edited after it was made',
  'no-sitting': 'In this exam, only sittings on the class server count',
  time: 'The replay didn’t end within the time limit',
  crash: 'The replay failed',
} satisfies Record<Exclude<RefusalReason, 'unverified'>, string>;

const ko: typeof en = {
  unreadable: '읽을 수 없습니다. 종류가 다른 파일이거나, 잘렸거나 손상되었습니다',
  'too-large': `결과의 크기 한도인 ${TEXT_MAX / 1e6} MB보다 큽니다`,
  backup: '결과가 아닌 백업 파일입니다. 학생에게 이 파일을 열고 결과를 제출하도록 안내하십시오',
  release: '더 새로운 버전의 Quorate가 필요합니다',
  'other-lab': '다른 실습의 결과입니다',
  'altered-lab': '다른 리비전의 실습에서 만든 결과이며, 기록된 목표가 이 실습에서는 달성되지 않습니다',
  start: '실습의 시작 상태가 아닌 곳(가져온 파일, 강사의 클러스터)에서 시작했습니다',
  shared: '링크로 연 실행 기록이므로 본인의 작업인지 알 수 없습니다',
  locked: '실습에서 잠근 기능을 쓸 수 있는 상태에서 작업했습니다',
  patch: '입력 없이 머신을 바꾸는 기록이 들어 있습니다',
  log: '입력 기록을 끝까지 재실행할 수 없습니다',
  verdicts: '적혀 있는 판정이 재실행한 판정과 다릅니다',
  tools: '실습에서 지정한 것과 다른 버전의 pcs와 Pacemaker로 작업했습니다',
  edited: '만든 뒤에 이름이나 날짜 등을 고쳤습니다',
  'no-sitting': '이 시험은 수업 서버에 기록된 응시만 집계합니다',
  time: '제한 시간 안에 재실행이 끝나지 않았습니다',
  crash: '재실행하다가 오류가 났습니다',
};

const refusalMessages: Catalog<typeof en> = { en, ko };

const unverified: Catalog<Record<NonNullable<Refusal['doubt']> | 'goals', (release: string) => string>> = {
  en: {
    goals: (release) =>
      `Made with release ${release}, not verified: the replay in this release doesn’t give the recorded verdicts.`,
    test: (release) =>
      `Made with release ${release}, not verified: it fails the lab’s test in this release, and may have passed in its own.`,
    sitting: (release) => `Typed in release ${release}, not verified: the sitting may have earned more there.`,
  },
  ko: {
    goals: (release) =>
      `${release} 버전에서 만든 결과이며 검증되지 않았습니다. 이 버전에서 재실행하면 기록된 판정이 나오지 않습니다.`,
    test: (release) =>
      `${release} 버전에서 만든 결과이며 검증되지 않았습니다. 이 버전에서는 실습의 테스트에 실패하지만, 당시에는 통과했을 수 있습니다.`,
    sitting: (release) =>
      `${release} 버전에서 응시했으며 검증되지 않았습니다. 그 버전에서는 점수가 더 높았을 수 있습니다.`,
  },
};

const missedGoals: Catalog<(goals: string) => string> = {
  en: (goals) => `Not met now: ${goals}.`,
  ko: (goals) => `지금은 미달성인 목표: ${goals}.`,
};

const otherRevision: Translated = {
  en: 'It was also made for another version of this lab. If you changed the goals, choose Regrade.',
  ko: '실습도 다른 버전입니다. 목표를 수정했다면 다시 채점하십시오.',
};

const regradeAdvice: Translated = {
  en: 'To grade it by this one, choose Regrade under “By lab”, or add --regrade.',
  ko: '지금의 목표로 채점하려면 “실습별”에서 다시 채점을 선택하거나 --regrade를 붙이십시오.',
};

export function refusalText({ reason, about, isOtherRevision, doubt, missed }: Refusal, language: Language): string {
  if (reason === 'unverified')
    return [
      unverified[language][doubt ?? 'goals'](about),
      ...(missed ? [missedGoals[language](missed)] : []),
      ...(isOtherRevision ? [otherRevision[language]] : []),
    ].join(' ');
  const text = `${refusalMessages[language][reason]}${about && ` (${about})`}.`;
  return reason === 'altered-lab' ? `${text} ${regradeAdvice[language]}` : text;
}
