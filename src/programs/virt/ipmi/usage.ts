/** The options are ipmitool's; the help texts were written for Quorate. */
export const USAGE = `ipmitool version 1.8.18

usage: ipmitool [options...] <command>

       -h             Shows this
       -V             Shows the version
       -I intf        lan, or lanplus for IPMI 2.0
       -H hostname    The board's address
       -p port        The board's port [default=623]
       -U username    Account on the board
       -P password    Its password
       -E             Takes the password from IPMI_PASSWORD
       -L level       Privileges of the session [default=ADMINISTRATOR]
       -A authtype    NONE, PASSWORD, MD2, MD5 or OEM
       -C ciphersuite Cipher suite of lanplus
       -N seconds     Seconds for the first answer
       -R retry       How often it is tried

Commands:
        chassis       status, power status|on|off|cycle|reset|soft, bootdev pxe|disk|cdrom
        power         Short for chassis power
`;
