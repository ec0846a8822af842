import { say } from '../../text/mistake';
import type { Translated } from '../../text/translated';

/** What the prover tells an author about a demand that isn't met. */

export const PROOFS = {
  hangs: (command: string) =>
    say({
      ko: [`10분이 지나도 끝나지 않는 명령입니다: ${command}`, '저절로 끝나게 고치거나 timeout으로 감쌉니다.'],
      en: [`this command hasn't ended after ten minutes: ${command}`, 'make it end by itself, or run it with timeout'],
    }),
  stopped: (id: string, cause: Translated) =>
    say({
      ko: [
        `풀이가 끝났는데도 ${id} 리소스가 실행되지 않습니다. ${cause.ko}`.trim(),
        `명령을 고칩니다. 의도한 것이라면 본문에 "${id} 리소스는 중지된 상태로 둡니다"라고 씁니다.`,
      ],
      en: [
        `${id} isn't running at the end. ${cause.en}`.trim(),
        `correct the commands or, if you intend this, say in the text that ${id} stays stopped`,
      ],
    }),
  unsimulated: (id: string, lack: string) =>
    say({
      ko: [
        `${id} 리소스는 Quorate에서 실행할 수 없습니다: ${lack}`,
        'Quorate의 한계이며, 명령은 옳을 수 있습니다. 다른 서비스로 바꿉니다.',
      ],
      en: [
        `${id} can't run in Quorate: ${lack}`,
        'the commands may be right, but Quorate lacks this; use another service',
      ],
    }),
  unserved: (id: string, symptom: Translated) =>
    say({
      ko: [
        `풀이가 끝났는데도 클라이언트가 서비스를 받지 못합니다. ${symptom.ko}`,
        `명령을 고칩니다. 의도한 것이라면 lab.yaml의 exempt에 "broken ${id}" 항목을 넣습니다.`,
      ],
      en: [
        `clients aren't served at the end. ${symptom.en}`,
        `correct the commands or, if you intend this, add "broken ${id}" to exempt in lab.yaml`,
      ],
    }),
  noLun: (target: string) =>
    say({
      ko: [
        `풀이가 끝났는데도 ${target} 타깃에 LUN이 없습니다.`,
        'LUN을 만듭니다. 의도한 것이라면 본문에 "LUN은 아직 없습니다"라고 씁니다.',
      ],
      en: [
        `the target ${target} has no LUN at the end`,
        'create one or, if you intend this, say in the text that it has no LUN yet',
      ],
    }),
  unfinished: () =>
    say({
      ko: ['풀이에 FIXME로 표시된 단계가 있습니다.', '그 단계를 고치고 FIXME 줄을 지웁니다.'],
      en: ['a step of the solution is marked FIXME', 'correct the step, and delete the line with FIXME'],
    }),
  untranslated: () =>
    say({
      ko: [
        '아직 번역되지 않은 본문입니다. 학생에게는 다른 언어의 본문이 표시됩니다.',
        '번역합니다. 한 언어로만 쓰려면 title을 문자열 하나로 쓰고 이 파일을 지웁니다.',
      ],
      en: [
        "this text hasn't been translated, so students see the other language instead",
        'translate it; for a lab in one language, make title a plain string and delete this file',
      ],
    }),
  givenAway: (command: string) =>
    say({
      ko: [`도전 모드의 본문에 풀이의 명령이 있습니다: ${command}`, '명령 대신 이루어야 할 결과를 설명합니다.'],
      en: [`the challenge text holds a command of the solution: ${command}`, 'describe the result instead'],
    }),
  guardUnmet: (goal: string, reason: Translated) =>
    say({
      ko: [
        `지켜야 할 목표(${goal})가 처음부터 이루어져 있지 않습니다: ${reason.ko}`,
        '검사나 시작 상태를 고치거나 guard를 지웁니다.',
      ],
      en: [`the guard ${goal} isn't met at the start: ${reason.en}`, 'fix the check or the start, or take out guard'],
    }),
  metAtStart: (goal: string) =>
    say({
      ko: [`${goal} 목표가 처음부터 이루어져 있습니다.`, '학생이 바꾸는 것을 확인하는 검사를 추가합니다.'],
      en: [`goal ${goal} is met before anything is typed`, 'add a check of something that the student changes'],
    }),
  survivesAll: () =>
    say({
      ko: ['시작 상태가 이미 모든 장애를 견딥니다.', '시작 상태가 견디지 못하는 장애를 추가합니다.'],
      en: ['the start already survives every disaster', "add a disaster that it doesn't survive"],
    }),
  unjudgedStart: (id: string, detail: Translated) =>
    say({
      ko: [`시작 상태에서 ${id} 장애를 판정하지 못합니다. ${detail.ko}`, 'customers의 주소와 before.sh를 확인합니다.'],
      en: [`${id} can't be judged at the start. ${detail.en}`, 'check the addresses in customers, and before.sh'],
    }),
  restless: (goal: string) =>
    say({
      ko: [`${goal} 목표가 끝없이 대기 상태입니다.`, "settling에는 '!idle'처럼 저절로 끝나는 조건을 씁니다."],
      en: [`goal ${goal} is settling for ever`, "give settling a condition that ends by itself, such as '!idle'"],
    }),
  unmet: (script: string, goal: string, reason: Translated, seen: string) =>
    say({
      ko: [
        `${script} 뒤에도 ${goal} 목표가 이루어지지 않습니다: ${reason.ko} (${seen})`,
        '검사나 풀이를 고칩니다. 시간이 걸리는 일이면 settling을 씁니다.',
      ],
      en: [
        `${script} doesn't meet goal ${goal}: ${reason.en} (${seen})`,
        'fix the check or the solution; give the goal settling if it takes time',
      ],
    }),
  late: (script: string) =>
    say({
      ko: [`${script} 풀이가 제한 시간을 넘깁니다.`, 'minutes를 늘립니다.'],
      en: [`${script} takes longer than the time limit`, 'give more minutes'],
    }),
  unnoticed: (command: string) =>
    say({
      ko: [
        `이 명령을 빼도 모든 목표가 이루어집니다: ${command}`,
        '그 효과를 확인하는 검사를 추가하거나 명령을 지웁니다. 예방 조치라면 윗줄에 "# 예방 조치: 이유"를 적습니다.',
      ],
      en: [
        `every goal is met without: ${command}`,
        'add a check of what it does, take it out, or write "# Precaution: REASON" above its line',
      ],
    }),
  passes: () =>
    say({
      ko: [
        '오답이 필수 목표를 모두 이루고, 채점되는 시험에서도 실패하지 않습니다.',
        '이를 걸러 내는 검사를 추가합니다. 맞는 풀이라면 solution-이름.sh로 옮깁니다.',
      ],
      en: [
        'this near miss meets every required goal, and fails no trial that counts',
        'add a check that tells it from the solution; if it is right, call it solution-NAME.sh',
      ],
    }),
  rightAttemptFails: (id: string, reason: Translated) =>
    say({
      ko: [`통과해야 하는 풀이가 ${id}에서 실패합니다: ${reason.ko}`, '검사를 완화하거나 이 풀이를 고칩니다.'],
      en: [`this attempt should pass, but fails ${id}: ${reason.en}`, 'loosen the check, or fix the attempt'],
    }),
  trial: (id: string, detail: Translated, state: Translated) =>
    say({
      ko: [
        `풀이가 ${id} 시험을 통과하지 못합니다. ${detail.ko} 시험이 끝났을 때의 클러스터: ${state.ko}`,
        '시험이나 풀이를 고칩니다. 클러스터가 아직 복구 중이면 within을 늘립니다. 단, promises의 재시작 시험에는 within이 적용되지 않습니다.',
      ],
      en: [
        `the solution fails trial ${id}. ${detail.en} The cluster at the end: ${state.en}`,
        'fix the trial or the solution; if the cluster was still recovering, give it longer (within, which does not apply to a promise’s restart)',
      ],
    }),
  weaknesses: (ids: string, detail: Translated) =>
    say({
      ko: [
        `풀이가 시작 상태에 없던 약점을 남깁니다. ${detail.ko}`,
        `풀이를 고치거나, 학생도 남겨도 되는 약점이면 lab.yaml에 추가합니다. tolerated: [${ids}]`,
      ],
      en: [
        `the solution leaves a weakness that the start lacks. ${detail.en}`,
        `fix the solution or, if students may leave it too, add to lab.yaml: tolerated: [${ids}]`,
      ],
    }),
  earlyExam: (script: string, trial: string, detail: Translated) =>
    say({
      ko: [
        `${script}의 이 줄 앞에서 필수 목표가 모두 이루어져 시험을 권하지만, ${trial} 시험은 통과할 수 없습니다. ${detail.ko}`,
        '남은 단계를 필수 목표로 만듭니다. 시험에서만 드러나야 하는 결함이면 목표에 latent: true를 씁니다.',
      ],
      en: [
        `before this line of ${script}, all required goals are met and the exam is offered, but trial ${trial} fails. ${detail.en}`,
        'make the remaining steps a required goal; if only the exam is to show the fault, give a goal latent: true',
      ],
    }),
  symptom: (shows: string, shown: string) =>
    say({
      ko: [`출력이 패턴(${shows})과 맞지 않습니다: ${shown}`, 'shows나 at을 실제 출력에 맞춥니다.'],
      en: [`${shows} isn't in what is printed: ${shown}`, 'make shows, or at, fit what is printed'],
    }),
  patternLimit: () =>
    say({
      ko: ['정규 표현식이 계산 한도를 넘었습니다.', 'shows를 더 간단하게 씁니다.'],
      en: ['the regular expression exceeded the backtracking limit', 'simplify shows'],
    }),
  notOffered: (answer: string) =>
    say({
      ko: [`정답이 choices에 없습니다: ${answer}`, 'choices에 추가합니다.'],
      en: [`the right answer isn't among the choices: ${answer}`, 'add it to them'],
    }),
};

export const MUTANTS = {
  unchecked: (setting: string) =>
    say({
      ko: [
        `과제에 나오는 설정(${setting})을 빼도 통과합니다.`,
        '이를 확인하는 검사를 추가합니다. 요구 사항이 아니라면 exempt에 적습니다.',
      ],
      en: [
        `it passes without ${setting}, whose value the task gives`,
        "add a check of it; if it isn't required, list it under exempt",
      ],
    }),
  weaker: (weakness: Translated) =>
    say({
      ko: [
        `풀이에는 없는 약점이 있는데도 통과합니다. ${weakness.ko}`,
        '검사나 배점이 있는 시험을 추가합니다. 이 실습에서 상관없다면 exempt에 적습니다.',
      ],
      en: [
        `it passes with a weakness that the solution doesn't have. ${weakness.en}`,
        "add a check or a trial with a weight; if it doesn't matter here, list it under exempt",
      ],
    }),
  refused: (by: string, reason: Translated) =>
    say({
      ko: [
        `같은 효과를 내는 풀이가 통과하지 못합니다(${by}): ${reason.ko}`,
        '표기 대신 동작을 검사합니다. 꼭 써야 하는 id는 본문에 밝히고, 그 밖의 예외는 exempt에 적습니다.',
      ],
      en: [
        `it has the same effect, but fails ${by}: ${reason.en}`,
        'check the behaviour, not the spelling; name a required id in the text, or list the change under exempt',
      ],
    }),
  unnoticed: () =>
    say({
      ko: [
        '모든 목표를 이루고 배점이 있는 시험도 통과합니다.',
        '검사, guard 목표 또는 배점이 있는 시험을 추가합니다. 이 실습에서 해롭지 않다면 exempt에 적습니다.',
      ],
      en: [
        'it meets every goal and passes the trials that count',
        'add a check, a guard or a trial with a weight; if it does no harm in this lab, list it under exempt',
      ],
    }),
};
