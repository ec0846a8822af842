slate01# pcs stonith create drac01 fence_ipmilan ip=10.33.0.142 username=fencer password=Gr4nite lanplus=1 pcmk_host_list=slate01 pcmk_delay_base=10s
slate01# pcs stonith create drac02 fence_ipmilan ip=10.33.0.141 username=fencer password=Gr4nite lanplus=1 pcmk_host_list=slate02
slate01# pcs property set stonith-enabled=true
slate01# pcs stonith fence slate02
wait# 40
