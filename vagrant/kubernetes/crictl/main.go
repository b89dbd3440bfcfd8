// Crictl replaces the program of this name. It has the commands that kubeadm calls, and ps and logs for administrators.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"time"

	criapi "k8s.io/cri-api/pkg/apis"
	runtimeapi "k8s.io/cri-api/pkg/apis/runtime/v1alpha2"
	"k8s.io/kubernetes/pkg/kubelet/cri/remote"
)

const (
	usage   = "usage: crictl [-r SOCKET] info | pods -q | ps | logs CONTAINER | inspecti IMAGE | pull IMAGE | stopp POD | rmp POD"
	timeout = time.Minute
)

func main() {
	socket := flag.String("r", "unix:///run/containerd/containerd.sock", "socket of the container runtime")
	// kubeadm 1.30 passes these, too.
	flag.String("i", "", "ignored: images use the socket of the runtime")
	flag.Bool("D", false, "ignored: there is no debug output")
	flag.Parse()
	if flag.NArg() == 0 {
		fail(errors.New(usage))
	}
	runtime, err := remote.NewRemoteRuntimeService(*socket, timeout)
	fail(err)
	images, err := remote.NewRemoteImageService(*socket, timeout)
	fail(err)
	fail(run(runtime, images, flag.Arg(0), flag.Arg(1)))
}

func fail(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(runtime criapi.RuntimeService, images criapi.ImageManagerService, command, subject string) error {
	image := &runtimeapi.ImageSpec{Image: subject}
	switch command {
	case "info":
		status, err := runtime.Status()
		fmt.Println(status)
		return err
	case "pods":
		pods, err := runtime.ListPodSandbox(nil)
		for _, pod := range pods {
			fmt.Println(pod.Id)
		}
		return err
	case "stopp":
		return runtime.StopPodSandbox(subject)
	case "rmp":
		return runtime.RemovePodSandbox(subject)
	case "inspecti":
		status, err := images.ImageStatus(image)
		if err == nil && status == nil {
			return fmt.Errorf("no such image: %s", subject)
		}
		fmt.Println(status)
		return err
	case "pull":
		_, err := images.PullImage(image, nil, nil)
		return err
	case "ps":
		containers, err := runtime.ListContainers(nil)
		for _, each := range containers {
			fmt.Println(each.Id[:13], each.State, each.Metadata.Name, each.Labels["io.kubernetes.pod.name"])
		}
		return err
	case "logs":
		return logs(runtime, subject)
	}
	return errors.New(usage)
}

func logs(runtime criapi.RuntimeService, container string) error {
	status, err := runtime.ContainerStatus(container)
	if err != nil {
		return err
	}
	file, err := os.Open(status.LogPath)
	if err != nil {
		return err
	}
	defer file.Close()
	_, err = io.Copy(os.Stdout, file)
	return err
}
