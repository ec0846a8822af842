# Packages, services, accounts, files and SELinux. src/explain/rules/README.md describes the fields.

hosts-ssh:
  - key: package *
    wants: "true"
    ko: 클러스터는 아무것도 설치해 주지 않습니다. 프로그램을 실행할 머신마다 그 패키지가 있어야 합니다.
    en: "The cluster installs nothing: each machine that has to run a program needs its package."

  - key: (address|profile|route|link|hosts|package|service|firewall|user|group|setting|sysctl|session|target|backstore) **|hostname|initiator name
    when: misplaced
    ko: 이 명령은 입력한 머신, 곧 프롬프트에 표시된 머신만 바꿉니다.
    en: "This command changes only the machine on which it is typed: the one that the prompt names."

  - key: service * running
    when: unsaved
    ko: 서비스의 시작과 중지는 재부팅 전까지만 유효합니다. 부팅할 때 시작할지는 `enable`과 `disable`이 정합니다.
    en: Starting or stopping a service lasts until the next reboot. `enable` and `disable` decide what starts at boot.

  - key: service * running
    when: unapplied
    command: .*systemctl (en|dis)able.*
    ko: "`enable`과 `disable`은 다음 부팅부터 적용됩니다. `--now`를 붙여야 서비스를 바로 시작하거나 중지합니다."
    en: "`enable` and `disable` count from the next boot. They start or stop a service at once only with `--now`."

  - key: service * masked
    review: unit-masked

  - key: file /etc/systemd/system/**
    seen: .*(time.?out|timed out).*
    ko: systemd는 Pacemaker의 타임아웃과 상관없이 `TimeoutStopSec` 같은 유닛 자체의 타임아웃을 적용합니다. 유닛 파일은 노드마다 따로 있습니다.
    en: systemd applies a unit's own timeouts, such as `TimeoutStopSec`, whatever Pacemaker's are. Each node has its own unit files.

  - key: (user|group) **
    when: one-node
    ko: 계정, 암호, 그룹은 머신마다 따로 있습니다. 클러스터가 다른 머신에 복사해 주지 않습니다.
    en: Accounts, passwords and groups belong to one machine. The cluster doesn't copy them to the others.

  - key: setting sshd *
    command: .*>>.*
    ko: sshd는 대부분의 키워드에서 처음 읽은 값을 쓰고 뒤의 값은 무시합니다.
    en: For most keywords, sshd uses the first value that it reads, and ignores later ones.

  - key: (setting|file|sysctl|selinux) **
    when: one-node
    ko: 클러스터는 머신의 파일이나 설정을 복사하지 않습니다. 필요한 노드마다 따로 갖추어야 합니다.
    en: "The cluster doesn't copy a machine's files or settings: each node that needs them must get its own."

  - key: setting **
    when: unapplied
    ko: 실행 중인 {name} 서비스는 이미 읽은 설정을 계속 씁니다. 편집한 내용은 다시 읽거나 재시작해야 적용됩니다.
    en: A running {name} keeps the settings that it has loaded. An edit counts once it reloads or restarts.

  - key: setting **
    when: unsaved
    ko: "{name} 서비스는 시작할 때마다 파일을 다시 읽으므로, 파일에 없는 설정은 사라집니다."
    en: "{name} reads its files again at each start, and forgets any setting that isn't in them."

  - key: setting **
    when: commented
    ko: "`#`으로 시작하는 줄은 주석이므로 그 안의 값은 읽히지 않습니다."
    en: A line that begins with `#` is a comment, so the value in it isn't read.

  - key: setting **
    when: unmatched
    ko: "`sed`는 패턴에 맞는 줄만 바꿉니다. 맞는 줄이 없으면 아무것도 추가하지 않고 오류도 내지 않습니다."
    en: "`sed` changes only lines that match its pattern. If none does, it adds nothing and reports no error."

  - key: syntax *
    ko: 설정에 오류가 하나만 있어도 {name} 프로그램은 설정 전체를 거부할 수 있습니다.
    en: A single error can make {name} refuse its whole configuration.

  - key: ignored **
    ko: 설정은 이름이 정확하고 제 섹션에 올바른 형식으로 있어야 적용됩니다.
    en: A setting counts only with its exact name, in its proper section and form.

  - key: file **
    when: named-by-resource
    ko: 리소스의 파라미터에는 경로만 들어 있습니다. 파일 자체는 리소스를 실행할 모든 노드의 그 경로에 있어야 합니다.
    en: A resource's parameter holds only the path. The file itself must be there on every node that may run it.

apache:
  - key: file ** label
    ko: SELinux는 정책이 그 서비스에 허용한 타입의 파일만 쓰게 합니다. 옮겨 온 파일과 새 파일 시스템에는 `restorecon`이 필요합니다.
    en: SELinux lets a service use only the file types that its policy allows. Moved files and new file systems need `restorecon`.

  - key: selinux context *
    ko: "`semanage fcontext`는 경로의 타입을 기록할 뿐입니다. 맞든 틀리든 그 타입은 `restorecon`이 적용합니다."
    en: "`semanage fcontext` only records which type a path should have. `restorecon` then applies it, right or wrong."

  - key: selinux (mode|permissive *)
    ko: permissive 상태의 SELinux는 거부할 일을 기록만 합니다. `setenforce`는 재부팅 전까지만 유효하고, 그 뒤에는 /etc/selinux/config를 따릅니다.
    en: Permissive SELinux only logs what it would refuse. `setenforce` lasts until a reboot; then /etc/selinux/config decides.

  - key: selinux boolean *
    ko: SELinux 불리언은 한 머신에서 한 종류의 접근을 허용하며, `setsebool -P`로 설정해야 재부팅 뒤에도 남습니다.
    en: An SELinux boolean allows one kind of access on one machine, and outlasts a reboot only with `setsebool -P`.

hypervisor:
  - key: power
    has: off
    wants: running
    ko: 종료했거나 `off`로 펜싱된 머신은 다시 켤 때까지 꺼져 있습니다.
    en: A machine that was shut down, or fenced with `off`, stays off until it is switched on.

  - key: guest * (disk|cable) *
    ko: 게스트는 호스트에서 연결해 준 디스크와 네트워크만 쓸 수 있습니다.
    en: A guest can use only the disks and networks that are attached to it on the host.

  - key: guest * autostart
    ko: "`autostart`를 켜면 libvirt는 호스트가 부팅할 때마다 클러스터와 상관없이 게스트를 시작합니다."
    en: With `autostart`, libvirt starts a guest whenever its host boots, without asking any cluster.

snapshot:
  - key: guest * snapshot **
    ko: 스냅샷에는 게스트 하나의 그 순간 상태만 담기며, 그 뒤의 작업은 들어 있지 않습니다.
    en: A snapshot holds one guest as it was at that moment, and nothing that was done later.
