package dev.fusebox.world.service.model;

/** What a pod with the service's labels is for. */
enum Role {
    MEMBER,
    /** The pod of a Job, which listens on no port. */
    BACKUP,
    /** The pod of a second ReplicaSet, whose image does not exist. */
    PREVIEW
}
