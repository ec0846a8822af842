id: whole-course
title: {ko: 내 클러스터로 과정 전체 따라 하기, en: The whole course on your own cluster}
world: empty
machines: [node1, node2, node3, node4, host]

steps:
  - id: machines
    title: {ko: machines, en: machines}
    exercise:
      lab: building

  - id: cluster
    title: {ko: cluster, en: cluster}
    slides:
      goals: [{id: todo, text: {ko: todo, en: todo}, succeeds: 'host# true'}]
    exercise:
      lab: cluster-lab

  - id: members
    title: {ko: members, en: members}
    exercise:
      lab: node-add-remove

  - id: iscsi
    title: {ko: iscsi, en: iscsi}
    slides:
      goals: [{id: todo, text: {ko: todo, en: todo}, succeeds: 'host# true'}]
    exercise:
      lab: iscsi

  - id: fencing
    title: {ko: fencing, en: fencing}
    slides:
      goals: [{id: todo, text: {ko: todo, en: todo}, succeeds: 'host# true'}]
    exercise:
      lab: pcs-lab

  - id: acl
    title: {ko: acl, en: acl}
    slides:
      goals: [{id: todo, text: {ko: todo, en: todo}, succeeds: 'host# true'}]
    exercise:
      lab: acl

  - id: alerts
    title: {ko: alerts, en: alerts}
    slides:
      goals: [{id: todo, text: {ko: todo, en: todo}, succeeds: 'host# true'}]
    exercise:
      lab: alert-smtp

  - id: scores
    title: {ko: scores, en: scores}
    slides:
      goals: [{id: todo, text: {ko: todo, en: todo}, succeeds: 'host# true'}]
    exercise:
      lab: score

  - id: recovery-site
    title: {ko: recovery-site, en: recovery-site}
    exercise:
      lab: dr

  - id: lvm
    title: {ko: lvm, en: lvm}
    slides:
      goals: [{id: todo, text: {ko: todo, en: todo}, succeeds: 'host# true'}]
    exercise:
      lab: lvm

  - id: nfs
    title: {ko: nfs, en: nfs}
    slides:
      goals: [{id: todo, text: {ko: todo, en: todo}, succeeds: 'host# true'}]
    exercise:
      lab: nfs-vdo

  - id: apache
    title: {ko: apache, en: apache}
    slides:
      goals: [{id: todo, text: {ko: todo, en: todo}, succeeds: 'host# true'}]
    exercise:
      lab: apache

  - id: mysql
    title: {ko: mysql, en: mysql}
    slides:
      goals: [{id: todo, text: {ko: todo, en: todo}, succeeds: 'host# true'}]
    exercise:
      lab: mysql

  - id: wordpress
    title: {ko: wordpress, en: wordpress}
    exercise:
      lab: wordpress
