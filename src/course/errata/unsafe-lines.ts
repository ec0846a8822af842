const SUSPECTS = [
  /\bpcs\s+(--\S+\s+)*(booth|client|cluster\s+(sync|reload)|quorum\s+device|resource\s+(create|update|group|move|ban))\b/,
  /\b(drbd|drbdadm|vbmcd|useradd|adduser|usermod|partprobe|no-quorum-policy|stonith-enabled)\b/,
  /--add-rich-rule|^for\s|^sed\s/,
];

/** Whether a line is worth examining although it succeeded. The page asks before it downloads the errata. */
export const mayBeUnsafe = (line: string): boolean => SUSPECTS.some((pattern) => pattern.test(line));
