# The misspelled parameter is refused, and the second try makes it a meta attribute.
prod1# pcs resource update booking-lvm activation-mode=shared
prod1# pcs resource meta booking-lvm activation_mode=shared
