after: hosts-ssh
text:
  - ko: iSCSI는 보통의 네트워크로 SAN(Storage Area Network)을 만듭니다. 디스크를 내주는 쪽이 **타깃**, 쓰는 쪽이 **이니시에이터**입니다. 타깃은 커널 안에 있고 `targetcli`로
      설정합니다.
    en: iSCSI makes a storage area network (SAN) of an ordinary one. The **target** offers disks, and **initiators** use
      them. The target lives in the kernel and is configured with `targetcli`.
  - type: |
      node4# dnf -y install targetcli; systemctl enable --now target; mkdir -p /var/lib/iscsi_disks
      node4# firewall-cmd --permanent --add-service=iscsi-target; firewall-cmd --reload
  - ko: 파일이 **백스토어**가 되고, 백스토어가 타깃의 **LUN**이 됩니다. **ACL**에는 들어올 수 있는 이니시에이터의 이름을 적습니다.
    en: A file becomes a **backstore**, and that a **LUN** of the target. The **ACLs** list the initiators' names that are
      let in.
  - type: |
      node4# targetcli iscsi/ create iqn.2023-02.com.example:blocks
      node4# for d in sdb sdc sdd; do targetcli backstores/fileio create $d /var/lib/iscsi_disks/$d.img 2G; targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/$d; done
      node4# for n in node{1..4}; do targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:$n.init; done
      node4# targetcli saveconfig; targetcli ls
  - ko: 암호(**CHAP**)는 선택입니다. 쓰려면 ACL에 `set auth userid=… password=…`, tpg1에 `set attribute authentication=1`을 설정하고, 이니시에이터의
      `/etc/iscsi/iscsid.conf`에 같은 값을 적습니다.
    en: A password (**CHAP**) is optional. It takes `set auth userid=… password=…` on the ACL, `set attribute
      authentication=1` on tpg1, and the same values in the initiator's `/etc/iscsi/iscsid.conf`.
explainers:
  - id: initiator
    title: {ko: 타깃은 누구를 들이는가, en: Whom the target lets in}
    after: target
    story:
      ko: ACL에는 node1.init부터 node4.init까지 있고 CHAP은 없습니다.
      en: The ACLs name node1.init to node4.init. There is no CHAP.
    knob: {ko: node1이 대는 이름, en: The name that node1 gives}
    prepare: |
      node1# dnf -y install iscsi-initiator-utils
    play: |
      node1# echo InitiatorName=iqn.2023-02.com.example:{{knob}} > /etc/iscsi/initiatorname.iscsi
      node1# iscsiadm -m discovery -t sendtargets -p 192.168.90.140
      node1# iscsiadm -m node --login
      wait# 2
    question:
      ko: 로그인에 성공합니까?
      en: Does the login succeed?
    gauge: {kind: works}
    settings:
      - value: node1.init
        gives: yes
        because:
          ko: 이름이 ACL에 있어 디스크 세 개가 나타납니다.
          en: The name is listed, and three disks appear.
      - value: node1
        gives: no
        shows: error (24
        because:
          ko: 검색은 누구나 하지만, 로그인은 이름이 정확해야 합니다. 오류 24가 그 뜻입니다.
          en: Anybody may discover, but a login needs the exact name. That is what error 24 means.
      - value: node2.init
        gives: yes
        because:
          ko: 타깃은 이름을 그대로 믿습니다. 본인인지 확인하려면 CHAP이 필요합니다.
          en: The target takes the name on trust. Only CHAP would prove it.
