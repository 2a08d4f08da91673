-- The Proxmox guest that fleet.yml names for a host.
ALTER TABLE host ADD COLUMN guest TEXT;
