/** Texts of the packaged agents that are made to be copied: students take them as the start of their own. */

interface Template {
  readonly name: string;
  readonly state: string;
  readonly prefix: string;
  readonly promotable: boolean;
}

const HEAD = `#!/bin/sh
# A resource agent to copy: its resource is a state file.

: \${OCF_FUNCTIONS_DIR=\${OCF_ROOT}/lib/heartbeat}
. \${OCF_FUNCTIONS_DIR}/ocf-shellfuncs
`;

function metadata({ name, state, prefix, promotable }: Template): string {
  const roles = promotable
    ? `<action name="promote"      timeout="10s" />
<action name="demote"       timeout="10s" />
<action name="monitor"      timeout="20s" interval="10s" depth="0" role="Promoted" />
<action name="monitor"      timeout="20s" interval="11s" depth="0" role="Unpromoted" />`
    : `<action name="monitor"      timeout="20s" interval="10s" depth="0" />
<action name="reload"       timeout="20s" />
<action name="migrate_to"   timeout="20s" />
<action name="migrate_from" timeout="20s" />`;
  return `${prefix}_meta_data() {
    cat <<END
<?xml version="1.0"?>
<!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
<resource-agent name="${name}" version="1.0">
<version>1.0</version>

<longdesc lang="en">
${promotable ? 'A resource with two roles that is nothing but a file with the role in it.' : 'A resource that is nothing but a file: it runs while the file is there.'}
</longdesc>
<shortdesc lang="en">Example ${promotable ? 'stateful' : 'stateless'} resource agent</shortdesc>

<parameters>
<parameter name="state" unique="1">
<longdesc lang="en">
File that holds the state.
</longdesc>
<shortdesc lang="en">State file</shortdesc>
<content type="string" default="${state}" />
</parameter>
${
  promotable
    ? ''
    : `
<parameter name="fake" unique="0">
<longdesc lang="en">
Means nothing; to be changed in order to see a reload.
</longdesc>
<shortdesc lang="en">Unused value for trying out reloads</shortdesc>
<content type="string" default="dummy" />
</parameter>
`
}
</parameters>

<actions>
<action name="start"        timeout="20s" />
<action name="stop"         timeout="20s" />
${roles}
<action name="meta-data"    timeout="5s" />
<action name="validate-all" timeout="20s" />
</actions>
</resource-agent>
END
}
`;
}

/** What the two Dummy agents differ in, as shell text. */
interface DummyVariant {
  readonly state: string;
  /** The functions `dummy_start`, `dummy_monitor` and `dummy_validate`. */
  readonly functions: string;
  /** Runs before the action. */
  readonly preamble?: string;
}

function dummyScript({ state, functions, preamble = '' }: DummyVariant): string {
  return `${HEAD}
# The cluster passes each parameter NAME in the variable OCF_RESKEY_NAME.
state_file="\${OCF_RESKEY_state:-${state}}"

${metadata({ name: 'Dummy', state, prefix: 'dummy', promotable: false })}
# Starting what already runs must succeed, and so must stopping what is already stopped.
# Monitor must tell "cleanly stopped" (OCF_NOT_RUNNING) from "failed" (OCF_ERR_GENERIC).
${functions}
dummy_stop() {
    [ -f "$state_file" ] || return $OCF_SUCCESS
    rm -f "$state_file" || return $OCF_ERR_GENERIC
}
${preamble}
# The action is the first argument. The agent exits with the status of the line that handles it.
case "$1" in
    start|migrate_from|reload-agent) dummy_start;;
    stop|migrate_to)                 dummy_stop;;
    monitor|status)                  dummy_monitor;;
    validate-all)                    dummy_validate;;
    meta-data)                       dummy_meta_data;;
    reload)                          true;;
    *)
        echo "usage: $0 {start|stop|monitor|migrate_to|migrate_from|validate-all|meta-data}"
        [ "$1" = usage ] || [ "$1" = help ] || exit $OCF_ERR_UNIMPLEMENTED;;
esac
`;
}

/** ocf:heartbeat:Dummy */
const dummy = dummyScript({
  state: '${HA_RSCTMP}/Dummy-${OCF_RESOURCE_INSTANCE}.state',
  functions: `dummy_start() {
    touch "$state_file" || return $OCF_ERR_GENERIC
}

dummy_monitor() {
    [ -f "$state_file" ] && return $OCF_SUCCESS
    # A probe expects to find nothing, so only a recurring monitor explains itself.
    [ "\${OCF_RESKEY_CRM_meta_interval:-0}" = 0 ] || ocf_exit_reason "No process state file found"
    return $OCF_NOT_RUNNING
}

dummy_validate() {
    folder=$(dirname "$state_file")
    [ -d "$folder" ] && [ -w "$folder" ] && return $OCF_SUCCESS
    ocf_exit_reason 'State file "%s" is not writable' "$state_file"
    return $OCF_ERR_ARGS
}
`,
});

const STATEFUL: Template = {
  name: 'Stateful',
  state: '${HA_VARRUN}/Stateful-${OCF_RESOURCE_INSTANCE}.state',
  prefix: 'stateful',
  promotable: true,
};

/** What a provider's Stateful agent writes into its state file. */
export const roleWords = (provider: string | null) =>
  provider === 'heartbeat'
    ? { promoted: 'master', unpromoted: 'slave' }
    : { promoted: 'Promoted', unpromoted: 'Unpromoted' };

/** ocf:pacemaker:Stateful, ocf:heartbeat:Stateful */
const stateful = ({ promoted, unpromoted }: ReturnType<typeof roleWords>) => `${HEAD}
# The library has this code only under its older name.
OCF_RUNNING_PROMOTED=$OCF_RUNNING_MASTER

OCF_RESKEY_state_default="\${HA_VARRUN}/Stateful-\${OCF_RESOURCE_INSTANCE}.state"
: \${OCF_RESKEY_state=\${OCF_RESKEY_state_default}}

${metadata(STATEFUL)}
stateful_usage() {
    cat <<END
usage: $0 {start|stop|promote|demote|monitor|validate-all|meta-data}

Pass the parameters as OCF_RESKEY_ variables, as the cluster does.
END
}

# become ROLE SCORE: keeps the role, and says how much this node would like to be promoted.
become() {
    echo "$1" > "\${OCF_RESKEY_state}"
    ocf_promotion_score -v "$2"
    return $OCF_SUCCESS
}

stateful_monitor() {
    case "$(cat "\${OCF_RESKEY_state}" 2>/dev/null)" in
        ${promoted}) return $OCF_RUNNING_PROMOTED;;
        ${unpromoted}) return $OCF_SUCCESS;;
        "") return $OCF_NOT_RUNNING;;
    esac
    ocf_log err "The state file names no role"
    return $OCF_ERR_GENERIC
}

# refuse_if STATUS: ends the action with the monitor's status if it is that one.
refuse_if() {
    stateful_monitor 2>/dev/null
    [ $? -ne "$1" ] || exit "$1"
}

stateful_stop() {
    stateful_monitor 2>/dev/null
    [ $? -ne $OCF_RUNNING_PROMOTED ] || ocf_log warn "The real agent's refusal to stop while promoted is not simulated"
    ocf_promotion_score -D
    rm -f "\${OCF_RESKEY_state}"
    return $OCF_SUCCESS
}

case $__OCF_ACTION in
    meta-data)      stateful_meta_data; exit $OCF_SUCCESS;;
    start)          refuse_if $OCF_RUNNING_PROMOTED; become ${unpromoted} 5;;
    demote)         refuse_if $OCF_NOT_RUNNING; become ${unpromoted} 5;;
    promote)        refuse_if $OCF_NOT_RUNNING; become ${promoted} 10;;
    stop)           stateful_stop;;
    monitor|status) stateful_monitor;;
    notify|reload|reload-agent|validate-all) true;;
    usage|help)     stateful_usage; exit $OCF_SUCCESS;;
    *)              stateful_usage; exit $OCF_ERR_UNIMPLEMENTED;;
esac
`;

/** ocf:pacemaker:Dummy keeps its state elsewhere, and can be made to take time. */
const pacemakerDummy = dummyScript({
  state: '${HA_VARRUN}/Dummy-${OCF_RESOURCE_INSTANCE}.state',
  functions: `dummy_start() {
    touch "$state_file" || return $OCF_ERR_GENERIC
    [ "$OCF_RESKEY_fail_start_on" != "$(uname -n)" ] || return $OCF_ERR_GENERIC
}

dummy_monitor() {
    [ -f "$state_file" ] || return $OCF_NOT_RUNNING
}

# Check the parameters here.
dummy_validate() {
    case "$OCF_RESKEY_op_sleep" in
        *[!0-9.]*) return $OCF_ERR_CONFIGURED;;
    esac
    return $OCF_SUCCESS
}
`,
  preamble: `
# The parameter op_sleep delays an action by that many seconds, to try out timeouts.
case "$1" in
    start|stop|monitor|migrate_to|migrate_from|reload-agent) sleep "\${OCF_RESKEY_op_sleep:-0}";;
esac
`,
});

/** Texts by provider and type. Behaviours in code stand for these, as long as the text is the packaged one. */
export const agentScripts: Readonly<Record<string, string>> = {
  'heartbeat/Dummy': dummy,
  'heartbeat/Stateful': stateful(roleWords('heartbeat')),
  'pacemaker/Dummy': pacemakerDummy,
  'pacemaker/Stateful': stateful(roleWords('pacemaker')),
};
